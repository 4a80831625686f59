"""`spectrace completion`: shell scripts that complete commands, flags, specs and instances.

The scripts call `spectrace` with the words so far and `_SPECTRACE_COMPLETE` set;
candidates.py finds the candidates.
"""

from __future__ import annotations

import os
from pathlib import Path

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.errors import UsageError
from spectrace.core.commands.deriving import derive_flags
from spectrace.core.commands.flags import Flag
from spectrace.core.report.output import print_json, write_stdout

SCRIPTS = {
    "bash": r"""_spectrace() {
    local IFS=$'\n' i
    COMPREPLY=($(_SPECTRACE_COMPLETE=1 spectrace "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null))
    for i in "${!COMPREPLY[@]}"; do
        [[ ${COMPREPLY[i]} == *[[:space:]]* ]] && COMPREPLY[i]=$(printf %q "${COMPREPLY[i]}")
    done
    [[ ${#COMPREPLY[@]} == 1 && ${COMPREPLY[0]} == *[/=] ]] && compopt -o nospace
}
complete -o default -F _spectrace spectrace
""",
    "zsh": r"""#compdef spectrace
_spectrace() {
    local -a found
    found=("${(@f)$(_SPECTRACE_COMPLETE=1 spectrace "${(@Q)words[2,CURRENT]}" 2>/dev/null)}")
    if [[ -z "${found[*]}" ]]; then
        _files
    else
        compadd -S '' -- ${(M)found:#*[/=]}
        compadd -- ${found:#*[/=]}
    fi
}
if [[ "${funcstack[1]}" == _spectrace ]]; then
    _spectrace "$@"
else
    compdef _spectrace spectrace
fi
""",
    "fish": r"""function __spectrace
    set -l before (commandline -opc)
    set -l word (commandline -ct)
    env _SPECTRACE_COMPLETE=1 spectrace $before[2..] "$word" 2>/dev/null
end
complete -c spectrace -a '(__spectrace)'
""",
}


FLAGS = [Flag("SHELL", "bash, zsh or fish (default: that of $SHELL).")]


@derive_flags(flags=FLAGS)
def command(json: bool, shell: str | None = None) -> int:
    """Print a shell completion script for commands, flags, specs and instances.

    `spectrace docs commands#shell-completion` explains how to install it.
    """
    name = shell or Path(os.environ.get("SHELL", "bash")).name
    if name not in SCRIPTS:
        raise UsageError(
            f"there is no completion for `{name}`",
            suggest_name(name, SCRIPTS) or f"there is one for {', '.join(SCRIPTS)}",
        )
    if json:
        print_json({"shell": name, "text": SCRIPTS[name]})
    else:
        write_stdout(SCRIPTS[name])
    return 0
