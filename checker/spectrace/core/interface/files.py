"""Reading and writing the user's files, with errors that name the file and the line.

`spec_files` finds specs and writes outputs, and `read_toml` reads settings.
"""

from typing import TYPE_CHECKING

from spectrace.core.base.lazy import import_on_use

if TYPE_CHECKING:
    from spectrace.core.base import cache, spec_files
    from spectrace.core.base.cache import count_writes
    from spectrace.core.base.data_inputs import (
        FILE,
        VISIBLE_VARIABLE,
        find_changed_data,
        locate_data,
        note_file,
        record_data,
    )
    from spectrace.core.base.files import exists, is_file, is_stream, open_replacement
    from spectrace.core.base.files import replace as replace_file
    from spectrace.core.base.nesting import (
        JSON_TOKEN,
        MAX_NESTING,
        TOO_DEEP,
        NestingError,
        limit_json,
    )
    from spectrace.core.base.output_kinds import OutputKind
    from spectrace.core.base.outputs import check_output
    from spectrace.core.base.source import Source, Span, decode_text, line_name
    from spectrace.core.base.toml_file import TomlFile, read_toml
else:
    __getattr__ = import_on_use(__name__, __file__)
