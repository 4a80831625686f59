---- MODULE Option ----
\* Apalache's optional values.
EXTENDS Apalache, Variants

Some(__content) == [Some |-> __content]
None == [None |-> UNIT]
IsSome(__option) == VariantTag(__option) = "Some"
IsNone(__option) == VariantTag(__option) = "None"

OptionGetOrElse(__option, __otherwise) == IF IsSome(__option) THEN __option.Some ELSE __otherwise
OptionToSeq(__option) == IF IsSome(__option) THEN <<__option.Some>> ELSE <<>>
OptionToSet(__option) == IF IsSome(__option) THEN {__option.Some} ELSE {}
OptionGuess(__set) == IF __set = {} THEN None ELSE Some(Guess(__set))

OptionCase(__option, __Present(_), __Absent(_)) ==
    IF IsSome(__option) THEN __Present(__option.Some) ELSE __Absent(UNIT)

OptionFlatMap(__Image(_), __option) == IF IsSome(__option) THEN __Image(__option.Some) ELSE None
OptionMap(__Image(_), __option) == IF IsSome(__option) THEN Some(__Image(__option.Some)) ELSE None
OptionFunApp(__function, __option) == OptionMap(LAMBDA __key : __function[__key], __option)

OptionPartialFun(__function, __gaps) ==
    [__key \in __gaps \cup DOMAIN __function |->
        IF __key \notin __gaps THEN Some(__function[__key]) ELSE None]
====
