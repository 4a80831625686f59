protocol chunks

sort File
param size: int
assume size >= 1

var offset: map File -> int = {f: 0 for f in File}
var left: map File -> int? = {f: none for f in File}
var done: set[File] = {}

action Open(f: File)
    require left[f] == none
    left[f] := size - offset[f]

action Copy(f: File)
    require left[f] != none and the(left[f]) > 0
    left[f] := the(left[f]) - 1
    offset[f] += 1

action Drop(f: File)
    left[f] := none

action Finish(f: File)
    require left[f] == 0
    done += {f}

invariant Safe: forall f in done. offset[f] == size

instance small: File = 2, size = 3
