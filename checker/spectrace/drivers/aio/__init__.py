"""Runs the code that `drive` tests on an event loop that the test controls.

The steps of a spec decide the order of events, and a failure has to be repeatable. So the loop has
a virtual clock and no I/O, and runs only when it is told to.

- runtime.py is the entry: every call of the code goes through it.
- loop.py is the event loop, and clock.py makes the module `time` follow it.
- controls.py has the methods for the user's driver, and gates.py its stand-ins for I/O.
- background.py catches the exceptions of threads and finalizers, and watchdog.py code that hangs.
"""
