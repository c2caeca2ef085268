# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Sites made from a seed. plan.py draws one, deploy.py installs it, trial.py records what holter and the clients saw, and checks.py judges that record.
