"""`spectrace.race`: finds races without a spec. The code itself, one call at a time, is the judge.

api.py runs a generated driver (driver.py) on a spec that allows everything (calls.spec), so the
search, the report and the saved failures are those of `drive`. orders.py adds the comparison.
"""
