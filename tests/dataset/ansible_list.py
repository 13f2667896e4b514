# SPDX-License-Identifier: GPL-3.0-or-later
"""ansible_list.py FILE...: prints a list with what `ansible-inventory -i FILE --list` prints for each file.

That command starts slowly, so this script runs its code for all files in one process."""
import json
import sys

from ansible.cli.inventory import InventoryCLI
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.vars.manager import VariableManager

command = InventoryCLI(["ansible-inventory", "-i", sys.argv[1], "--list"])
command.parse()
answers = []
for path in sys.argv[1:]:
    command.loader = DataLoader()
    command.inventory = InventoryManager(command.loader, [path])
    command.vm = VariableManager(command.loader, command.inventory)
    answers.append(json.loads(command.dump(command.json_inventory(command.inventory.groups["all"]))))
json.dump(answers, sys.stdout)
