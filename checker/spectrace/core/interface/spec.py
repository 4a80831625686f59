"""The typed IR of the `.spec` language, and its reference interpreter.

A `Model` is a spec with open sizes, and `bind` makes a finite `Instance` of it. `ir` has the nodes
of expressions and statements, and `types` their types.
"""

from typing import TYPE_CHECKING

from spectrace.core.base.lazy import import_on_use

if TYPE_CHECKING:
    # An instance compiled to Python
    from spectrace.core.engines.python.choices import Disabled, unwrap_choice
    from spectrace.core.engines.python.compiled import (
        CompiledAction,
        CompiledInstance,
    )
    from spectrace.core.engines.python.module import DomainTooLarge, NotLocal

    # An instance as a `StateMachine`
    from spectrace.core.models.spec.machine import MESSAGE_FAULTS, SpecMachine
    from spectrace.core.models.spec.native_table import SpecFaultError
    from spectrace.core.models.spec.presenter import SpecPresenter, present_instance
    from spectrace.core.report.changes import StateChange

    # Showing and explaining states
    from spectrace.core.report.coverage import SpecCoverage
    from spectrace.core.report.display import Display, natural_sort_key
    from spectrace.core.report.explanations.explain import Explainer
    from spectrace.core.report.explanations.stuck import obstacle, run
    from spectrace.core.report.spec import SpecReport
    from spectrace.core.spec.instantiate.bind import bind

    # From a model to an instance
    from spectrace.core.spec.instantiate.binder import Binder, bind_expression
    from spectrace.core.spec.instantiate.faults import FAULT_VARIABLES
    from spectrace.core.spec.instantiate.guards import guard_in_model
    from spectrace.core.spec.instantiate.hiding import without_properties
    from spectrace.core.spec.instantiate.recursion import find_recursive_definitions
    from spectrace.core.spec.instantiate.refining import lower_refinements
    from spectrace.core.spec.instantiate.restart import restart_of
    from spectrace.core.spec.instantiate.sizes import find_declaration, sizes_of, used_sizes
    from spectrace.core.spec.instantiate.switches import find_disabled_actions

    # The text of a spec
    from spectrace.core.spec.language import syntax
    from spectrace.core.spec.language.actions import frames
    from spectrace.core.spec.language.format import format_text
    from spectrace.core.spec.language.load import Phrases, load_model
    from spectrace.core.spec.language.model_cache import model_of as model_of_source
    from spectrace.core.spec.language.parsing.parse import parse_expression
    from spectrace.core.spec.language.syntax import RESERVED
    from spectrace.core.spec.language.syntax.expressions import PRECEDENCE

    # An instance as total expressions, for solvers
    from spectrace.core.spec.lower.lowering import Lowering, lower
    from spectrace.core.spec.lower.program import ErrorSite, Program, StateCheck, StepCheck

    # The reference interpreter
    from spectrace.core.spec.semantics.bounds import CUT_FLAGS, describes_cut
    from spectrace.core.spec.semantics.initial import (
        InitialOverflowError,
        NoInitialValue,
        initial_states,
        is_initial_state,
    )
    from spectrace.core.spec.semantics.interpreter import (
        ActionOutcome,
        Env,
        EvaluationError,
        EvaluationScope,
        State,
        call_action,
        consume_message,
        evaluate,
        execute,
        messages_in_network,
        render,
        sort_elements,
        successors,
    )
    from spectrace.core.spec.semantics.interpreter import replay as replay_action
    from spectrace.core.spec.semantics.liveness import quantifier_cases

    # The IR: nodes, types, declarations, traversals and values
    from spectrace.core.spec.typed import data, ir, types
    from spectrace.core.spec.typed.build import elem, is_partial
    from spectrace.core.spec.typed.capacities import (
        LOWER_PREFIX,
        UNLIMITED_CAPACITIES,
        UPPER_PREFIX,
        Capacity,
        CapacityExceeded,
        OpenSize,
        has_capacities,
    )
    from spectrace.core.spec.typed.connections import (
        END_COUNTERS,
        LOSS,
        REFUSED,
        list_first_messages,
    )
    from spectrace.core.spec.typed.instance import (
        Instance,
        MessageType,
        Transition,
        Var,
        address_field,
        hidden_var,
        sort_by_dependency,
    )
    from spectrace.core.spec.typed.model import (
        CONNECTION,
        ORIGIN,
        Action,
        Assume,
        Def,
        Fairness,
        FaultDecl,
        InstanceDecl,
        LoweredRefinement,
        MessageDecl,
        Model,
        NetworkKind,
        ParamDecl,
        Property,
        Receive,
        RefinementDecl,
        Temporal,
        VarDecl,
    )
    from spectrace.core.spec.typed.operators.table import FALSE, TABLE, TRUE, fresh_name
    from spectrace.core.spec.typed.ranks import STEP_RANK
    from spectrace.core.spec.typed.sequences import common_prefix_length
    from spectrace.core.spec.typed.subtyping import TypeMismatch, join, variants
    from spectrace.core.spec.typed.symmetry import fixed_identities, with_free_parameters
    from spectrace.core.spec.typed.traversal import (
        BINDERS,
        assigned_variables,
        conjuncts,
        expressions_of,
        free_names,
        map_expressions,
        parts,
        reads,
        rewrite,
        rewrite_statements,
        split_conjuncts,
        statements,
        without_assignments,
    )
    from spectrace.core.spec.typed.uses import walk_with_definitions
    from spectrace.core.spec.typed.values import (
        MIN_TRACKED_KEYS,
        REST,
        Bag,
        Id,
        Map,
        Rec,
        Sparse,
        Value,
    )
else:
    __getattr__ = import_on_use(__name__, __file__)
