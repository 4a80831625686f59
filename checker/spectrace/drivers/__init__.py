"""Tests code with a spec: `drive` chooses steps, and the user's `Driver` takes them in the code.

    spec ─ models/ ─▶ graph.py ─ strategies.py ─▶ behaviours ─ player.py ─▶ the code
    what it did ─ tracking.py ─▶ failure ─ shrinking.py ─▶ result.py

runner.py coordinates these. refusals.py adds the inputs that the spec disables, and serving.py the
requests of clients. aio/ runs async code in virtual time, and process/ other programs.
leading/ lets the code lead instead, and tests only the properties.
tour_files.py writes behaviours for other test runners. Users import from `spectrace.testing`.

The terms, for a queue whose `Take(worker)` chooses any job:

signature   a kind of step: an action such as `Take`, the handlers of a message, or a fault
label       a step without its states: `Take(w1)` with the choice `job = j2`
transition  a label in one state
input       what the test does to the code: the call `Take(w1)`. It stands for every label that
            differs only in what the code decides
output      a step that the code takes by itself, and reports. A fair one is *due* while enabled
behaviour   one run of fresh objects of the code. Its *plan* has the start, a seed and the inputs
node        a state of the spec with its transitions; its *key* is the state in a compact form
candidate   a node in which the code may be. After `Take(w1)` there is one for each job, until the
            code shows which it took. A *link* is a candidate with the path that leads to it
situation   all candidates between two inputs. It offers the inputs that each of them allows
tour        behaviours that try every input in every situation
refused     an input that the spec disables. A message that the code may have kept is *held*
call        one request of a client, until its reply
shape       the conversion between values of one type in the spec and *plain* values in the code

Tests: python -m pytest tests/drivers
"""
