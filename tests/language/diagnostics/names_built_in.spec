protocol t
sort A
def len(a: A) = 3  #!
process A
    var x: bool = false
    def max(a: A) = a  #!
    action Go
        x := not x
