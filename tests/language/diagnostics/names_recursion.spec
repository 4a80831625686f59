protocol t
def even(n: int): bool = n == 0 or odd(n - 1)
def odd(n: int): bool = n == 1 or even(n - 1)
def forever(n: int) = forever(n)  #!
def always: int = more + 1  #!
def more: int = always
var x: bool = false
def down(n: 0..3): bool = n == 0 and x or down(n - 1)
step S: down(2)' or down(1)
action Go
    x := even(3) or forever(2) or always == 1
