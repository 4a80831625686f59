protocol t
sort Node
enum Status = idle, working
param limit: int
process Node
    var status: Status = idle
    var number: 0..limit = 0
    action Go
        require status == Idle  #!
        require numbr < limt  #!
        status := workin  #!
        number := number + incr(number)  #!
    action Stop
        require status != Null  #!
        statis := idle  #!
        number := undefined  #!
invariant I: forall n: Node. nuber[n] <= limit and stauts[n] == idle  #!
