# A file store keeps the files of one tenant within a quota of blocks, and refuses an upload that would exceed it.
# The log omits the size of every file, and only about every tenth line reports the total usage.
# The planted bug deletes a file without releasing its blocks, so that the reported usage is too high.
protocol storage_quota

sort File
param quota: int = 48
param largest: int = 8
type Size = 1..largest

var size: map File -> 0..largest = {f: 0 for f in File}
var used: 0..quota = 0

action Upload(f: File, blocks: Size)
    require size[f] == 0
    require used + blocks <= quota
    size[f] := blocks
    used += blocks

action OverQuota(f: File, blocks: Size)
    require size[f] == 0
    require used + blocks > quota

action Download(f: File)
    require size[f] > 0

action Delete(f: File)
    require size[f] > 0
    used -= size[f]
    size[f] := 0

invariant Accounted: used == sum(size[f] for f in File)

instance small: File = 3, quota = 4, largest = 2
