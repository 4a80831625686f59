---- MODULE Variants ----
\* Apalache's variants. To TLC, a variant is a record whose only field is its tag.
UNIT == "U_OF_UNIT"

Variant(__tag, __content) == [__field \in {__tag} |-> __content]
VariantTag(__record) == CHOOSE __field \in DOMAIN __record : TRUE
VariantGetUnsafe(__tag, __record) == __record[__tag]

VariantGetOrElse(__tag, __record, __otherwise) ==
    IF __tag \notin DOMAIN __record THEN __otherwise ELSE __record[__tag]

VariantFilter(__tag, __records) ==
    UNION {IF __tag \in DOMAIN __record THEN {__record[__tag]} ELSE {} : __record \in __records}
====
