"""Reports 20,000 parcels. The flawed warehouse ships one that was cancelled."""

import sys

import spectrace

warehouse = spectrace.watch("parcels.spec", per="Parcel")
try:
    for parcel in range(20_000):
        warehouse.did("Pack", parcel, stage="packed")
        if parcel % 7 == 0:
            warehouse.did("Cancel", parcel, stage="cancelled")
        if parcel % 7 or (sys.argv[1] == "flawed" and parcel == 14_000):
            warehouse.did("Ship", parcel, stage="shipped")
except AssertionError as error:
    print(error)
    sys.exit(14)
print("accept")
