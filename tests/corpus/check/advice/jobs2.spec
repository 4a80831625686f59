protocol jobs
sort Worker, Job
var owner: map Job -> Worker? = {k: none for k in Job}
var done: set[Job] = {}
action Take(w: Worker, j: Job)
    require owner[j] == null and j not in done
    owner[j] := w
action Finish(j: Job)
    require owner[j] != none
    done := done | {j}
    owner[j] := none
invariant Free: forall j in done. owner[j] == none
