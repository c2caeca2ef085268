# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# fish completion for holter. As bash's, it reads what there is from holter's own help.

# Prints the values of KEY in the lists LIST of the JSON for `holter config NAME`.
function __holter_configured --argument-names program name list key
    $program config $name --format=json --timeout=2s 2>/dev/null |
        sed -n '/"'$list'": \[$/,/^ *]/s/.*"'$key'": "\([A-Za-z0-9#_.-]*\)".*/\1/p' | sort -u
end

# Prints the words that may stand where the help says WHAT.
function __holter_names --argument-names what program subject
    switch $what
        case '*NODE*' 'HOST,*'
            crm_node --list 2>/dev/null | awk '{ print $2 }'
        case '*RESOURCE*'
            crm_resource --list-raw 2>/dev/null
        case '*TICKET*'
            crm_ticket --info 2>/dev/null | awk '{ print $1 }'
        case CONSTRAINT
            __holter_configured $program constraints constraints id
        case PROPERTY
            __holter_configured $program properties properties name
        case ATTRIBUTE
            __holter_configured $program nodes attributes name
        case META
            __holter_configured $program $subject meta name
        case OPERATION
            printf '%s\n' start stop monitor promote demote
        case '*|*'
            string match --quiet --regex '[a-z]\|[a-z]' -- $what
            and string replace --all --regex '[][]' '' -- $what | string split '|'
    end
end

function __holter_complete
    set --local before (commandline --tokenize --cut-at-cursor --current-process)
    set --local current (commandline --current-token --cut-at-cursor)
    set --local words (string match --invert -- '-*' $before[2..-1])
    set --local commands $words console
    set --local help ($before[1] $commands[1] --help 2>/dev/null)
    if string match --quiet -- '--*=*' $current
        set --local option (string split --max 1 '=' -- $current)[1]
        set --local value (string replace --filter --regex "^ +$option=([^ ]+).*" '$1' -- $help)
        printf "$option=%s\n" (__holter_names $value)
    else if string match --quiet -- '-*' $current
        string match --regex '^ +--[a-z-]+=?' -- $help | string trim
    else if test (count $words) -eq 0 -o "$words" = do -o "$words" = help
        set --query words[1]; or set help ($before[1] help 2>/dev/null)
        printf '%s\n' $help | sed -n '/^Commands/,/^$/s/^  \([a-z][a-z-]*\) .*/\1/p'
    else if test "$words" = config
        printf '%s\n' resources fencing nodes constraints tags properties defaults
        __holter_names RESOURCE
    else if test "$words" = fix
        $before[1] fix --preview --timeout=2s 2>/dev/null | string replace --filter --regex '^[a-z]+: .* \[([a-z-]+)(:.*)?]$' '$1' | sort -u
    else if test $words[1] = do
        set --local line (string match --regex "^  $words[2] .*" -- $help | string trim | string split --no-empty ' ')
        if contains -- RESOURCE... $line[1..(math (count $words) - 1)]
            __holter_names RESOURCE
            contains -- '[NODE]' $line; and __holter_names NODE
        else
            __holter_names $line[(count $words)] $before[1] $words[3]
        end
    end
end

complete --command holter --arguments '(__holter_complete)'
