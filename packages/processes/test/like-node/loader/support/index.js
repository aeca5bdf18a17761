// Only `require` finds this file by the name of its directory.
