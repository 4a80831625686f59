import spectrace

TEXT = """protocol sums
var q: seq[1..2, 3] = []
action Add(v: 1..2)
    require len(q) < 3
    q += [v]
invariant Small: let total = reduce(lambda r, v: r + v, q, 0). total < 6
"""
result = spectrace.check(TEXT, deadlock=False)
print(result.verdict, result.property, len(result.trace), result.macro_steps)
print(spectrace.drive("grant_driver.py", code_leads=True, saved=False).verdict)
