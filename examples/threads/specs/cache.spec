protocol cache
    "When all calls have returned, a reader gets the value that the database has."

var stored: 0..2 = 0
var served: 0..2 = 0

action Read
    served := stored

action Write(value: 0..2)
    stored := value
    served := value

instance small:
    expect holds
