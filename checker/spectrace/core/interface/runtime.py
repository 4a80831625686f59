"""Limits on time and memory, worker processes, signals, and the operating system.

`enforce_limits` interrupts a block at a deadline. `Meter` counts work instead, so that a result
does not depend on the speed of the machine.
"""

from typing import TYPE_CHECKING

from spectrace.core.base.lazy import import_on_use

if TYPE_CHECKING:
    from spectrace.core.base import RESULT_OBSERVERS

    # Limits, threads and workers
    from spectrace.core.base.deadline import (
        DEFERRED_INTERRUPTS,
        MemoryLimitExceeded,
        TimeLimitExceeded,
        cap_timeout,
        enforce_deadline,
        enforce_limits,
        interruptible,
        limit_loading,
        memory_limit,
        raise_deferred_stop,
        raise_if_stopped,
        seconds_left,
        suspend_limits,
    )
    from spectrace.core.base.fast_dataclass import Same, dataclass, replace
    from spectrace.core.base.limits import Limits, Progress
    from spectrace.core.base.meter import Meter, WorkLimitExceeded, active_meter
    from spectrace.core.base.python_code import without_syntax_warnings
    from spectrace.core.base.python_process import python_command
    from spectrace.core.base.thread_stack import with_deep_stack
    from spectrace.core.base.threads import start_thread
    from spectrace.core.base.workers import NoResult, can_fork, run_in_workers
    from spectrace.core.checking.auditing.budget import Budget, limit_first_states, parse_budget
    from spectrace.core.checking.auditing.disagreement import report_bug

    # What differs between operating systems
    from spectrace.core.system.clocks import perf_counter
    from spectrace.core.system.cores import count_cores, name_processor
    from spectrace.core.system.files import (
        is_seekable,
        lock_file,
        locking_folder,
        make_pipe,
        open_descriptor,
        open_named_temporary,
        read_at,
        wait_for_pipes,
    )
    from spectrace.core.system.forks import call_after_fork
    from spectrace.core.system.memory import available_memory, memory_in_use, volunteer_for_oom_kill
    from spectrace.core.system.processes import ProcessTree, describe_exit
    from spectrace.core.system.shell import join_words
    from spectrace.core.system.signals import (
        SIGINT,
        SIGTERM,
        WAKE_UP,
        end_on_signal,
        handle_signal,
        ignore_interrupts,
        is_main_thread,
        reporting_signals,
        ticking,
        wake_main_thread,
    )
else:
    __getattr__ = import_on_use(__name__, __file__)
