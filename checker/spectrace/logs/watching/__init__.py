"""`spectrace.watch`: checks the steps of running code as they happen, against `.spec` or TLA+.

The code *reports* each step, as in `watcher.did("Pay", order, status="paid")`, or through its
logging or tracing. The watcher keeps the *candidates*, all states of the spec that fit the reports
so far, and rejects a step that none of them allows. With `per="Order"`, each order is a *key* with
candidates of its own.

watcher.py has the public class, monitor.py judges the reports, and stepper.py runs the spec.
"""
