"""The terms and values of TLA+, and its reference evaluator.

A loaded module is a `Model` whose formulas are `Term`s. `NamedTlaMachine` takes its steps by name.
"""

from typing import TYPE_CHECKING

from spectrace.core.base.lazy import import_on_use

if TYPE_CHECKING:
    from spectrace.core.checking.tla.first_states import find_early_failure

    # A module as a `StateMachine`, and its plain values
    from spectrace.core.models.tla.machine import TlaMachine
    from spectrace.core.models.tla.named import (
        Expectations,
        Expected,
        NamedTlaMachine,
        make_pattern,
    )
    from spectrace.core.models.tla.plain import (
        JSON_SCALARS,
        NULL_NAMES,
        SCALARS,
        Entries,
        OpenPattern,
        Pattern,
        PlainReader,
    )
    from spectrace.core.models.tla.presenter import TlaPresenter, present_module

    # Showing results and values
    from spectrace.core.report.tla.account import list_omitted_tla_properties, list_untaken
    from spectrace.core.report.tla.branches import EnabledBranches
    from spectrace.core.report.tla.check import TlaReport
    from spectrace.core.report.tla.coverage import ActionCoverage
    from spectrace.core.report.tla.display import TlaDisplay
    from spectrace.core.report.tla.traces import ShownBehaviour
    from spectrace.core.report.tla.values import expand as expand_shown
    from spectrace.core.report.tla.values import to_itf, to_python

    # Modules and configurations
    from spectrace.core.tla.language import syntax
    from spectrace.core.tla.language.config import (
        Assignment,
        Inline,
        format_assignment,
        parse_config,
    )
    from spectrace.core.tla.language.constants import quote_value
    from spectrace.core.tla.language.load import LoadedSpec, load

    # Checking a behaviour
    from spectrace.core.tla.replay import (
        Behaviour,
        Failure,
        Inspector,
        is_level,
        reads_history,
        rehearse,
        silence,
    )

    # Terms, values and the evaluator
    from spectrace.core.tla.semantics.builtins import defined_in
    from spectrace.core.tla.semantics.errors import EVALUATOR_LIMITS, EvaluationError
    from spectrace.core.tla.semantics.evaluator import Evaluator
    from spectrace.core.tla.semantics.model import Formula, Model
    from spectrace.core.tla.semantics.operands import as_mapping, expand
    from spectrace.core.tla.semantics.printing import show
    from spectrace.core.tla.semantics.routes import Route, list_subactions
    from spectrace.core.tla.semantics.terms import (
        BINDERS,
        FALSE,
        LITERALS,
        TRUE,
        Kind,
        Level,
        Location,
        Term,
        Variable,
        conjuncts,
        location_stripper,
        make,
        new_bound,
        number,
        string,
        substitute,
        walk,
        with_operands,
    )
    from spectrace.core.tla.semantics.values import (
        Boolean,
        Function,
        LazySet,
        ModelValue,
        State,
        Value,
        boolean,
        find_layers,
        is_record,
        make_function,
        make_layered,
        with_wide_integers,
    )
else:
    __getattr__ = import_on_use(__name__, __file__)
