"""From a file or the name of a shipped spec to a model of either language.

`LoadOptions` carries all that the user has said about loading.
"""

from typing import TYPE_CHECKING

from spectrace.core.base.lazy import import_on_use

if TYPE_CHECKING:
    from spectrace.core.models.loading import given_faults, released
    from spectrace.core.models.loading.api import (
        bind,
        bind_within,
        load,
        load_with_lemmas,
        model_of,
    )
    from spectrace.core.models.loading.given_faults import with_faults
    from spectrace.core.models.loading.instances import locating_errors
    from spectrace.core.models.loading.tla import OpenModel
    from spectrace.core.models.loading.tla_options import (
        LoadOptions,
        TlaKeywords,
        TlaOptions,
        find_tla_options,
    )
else:
    __getattr__ = import_on_use(__name__, __file__)
