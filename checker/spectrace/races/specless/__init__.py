"""`spectrace.race`: finds races without a spec. The code itself, one call at a time, is the judge.

api.py runs a generated driver (driver.py) on a spec that allows everything (calls.spec), so the
scheduler, the lanes and the saved failures are those of `drive`. rehearsal.py makes the first runs,
runner.py chooses the schedules, and orders.py adds the comparison.
"""
