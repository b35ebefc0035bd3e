- reason: 'The same string is in other quotes: dates that do not exist, and the text after a byte order mark.'
  entries:
    - suite: extremes
      cases:
        - YAML of "2024-02-30" (10)
      differences:
        - at: body[]
          official: '  2024-02-30:'
          wherry: '  "2024-02-30":'
        - at: body[]
          official: '  - 2024-02-30'
          wherry: '  - "2024-02-30"'
        - at: body[]
          official: '  - 2024-02-30: 2024-02-30'
          wherry: '  - "2024-02-30": "2024-02-30"'
        - at: body[]
          official: '  - - - 2024-02-30'
          wherry: '  - - - "2024-02-30"'
        - at: body[]
          official: '    2024-02-30:'
          wherry: '    "2024-02-30":'
    - suite: extremes
      cases:
        - YAML of "2024-13-01" (10)
      differences:
        - at: body[]
          official: '  2024-13-01:'
          wherry: '  "2024-13-01":'
        - at: body[]
          official: '  - 2024-13-01'
          wherry: '  - "2024-13-01"'
        - at: body[]
          official: '  - 2024-13-01: 2024-13-01'
          wherry: '  - "2024-13-01": "2024-13-01"'
        - at: body[]
          official: '  - - - 2024-13-01'
          wherry: '  - - - "2024-13-01"'
        - at: body[]
          official: '    2024-13-01:'
          wherry: '    "2024-13-01":'
    - suite: extremes
      cases:
        - "YAML of \"\uFEFFa b\" (4)"
      differences:
        - at: body[]
          official: '  "\uFEFF\x61\x20\x62":'
          wherry: '  "\uFEFFa b":'
        - at: body[]
          official: '  - "\uFEFF\x61\x20\x62"'
          wherry: '  - "\uFEFFa b"'
        - at: body[]
          official: '… "\uFEFF\x61\x20\x62": "\uFEFF\x61\x20\x62"'
          wherry: '… "\uFEFFa b": "\uFEFFa b"'
        - at: body[]
          official: '  - - - "\uFEFF\x61\x20\x62"'
          wherry: '  - - - "\uFEFFa b"'
        - at: body[]
          official: '    "\uFEFF\x61\x20\x62":'
          wherry: '    "\uFEFFa b":'

- reason: Upstream fails to write YAML with these characters or with a key this long.
  entries:
    - suite: extremes
      cases:
        - YAML of "kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk (2000)
        - "YAML of \"\x7F\" (1)"
        - "YAML of \"\N\" (1)"
        - "YAML of \"\uFFFF\" (1)"
        - order of keys in YAML
      steps: [1]
      differences:
        - at: status
          official: 500
          wherry: 201

- reason: Numbers are read by value, so 1.0 and 1e3 are integers, and an error does not quote the digits as they were sent.
  entries:
    - suite: extremes
      cases:
        - YAML of the number -1e400
        - the number -1e400
      differences:
        - at: body.message
          official: … -1e400 …
          wherry: … Infinity …
    - suite: extremes
      cases:
        - YAML of the number 1e400
        - an int64 of 1e400
        - the number 1e400
      differences:
        - at: body.message
          official: … 1e400 …
          wherry: … Infinity …
    - suite: extremes
      cases:
        - an int64 of -0.0
        - an int64 of 0.1e1
        - an int64 of 1.0
        - an int64 of 1e-400
        - an int64 of 1e3
        - an int64 of 1e6
      steps: [1]
      differences:
        - at: status
          official: 400
          wherry: 201
    - suite: extremes
      cases:
        - an int64 of -1e400
      differences:
        - at: body.message
          official: … -1e400 …
          wherry: … -Infinity …
    - suite: extremes
      cases:
        - an int64 of -9223372036854775809
      differences:
        - at: body.message
          official: … -9223372036854775809 …
          wherry: … -9223372036854776000 …
    - suite: extremes
      cases:
        - an int64 of 18446744073709551616
      differences:
        - at: body.message
          official: … 18446744073709551616 …
          wherry: … 18446744073709552000 …
    - suite: extremes
      cases:
        - an int64 of 1e-4
      differences:
        - at: body.message
          official: … 1e-4 …
          wherry: … 0.0001 …
    - suite: extremes
      cases:
        - an int64 of 1e-5
      differences:
        - at: body.message
          official: … 1e-5 …
          wherry: … 0.00001 …
    - suite: extremes
      cases:
        - an int64 of 1e20
      differences:
        - at: body.message
          official: … 1e20 …
          wherry: … 100000000000000000000 …
    - suite: extremes
      cases:
        - an int64 of 1e21
      differences:
        - at: body.message
          official: … 1e21 …
          wherry: … 1e+21 …
    - suite: extremes
      cases:
        - an int64 of 1e308
      differences:
        - at: body.message
          official: … 1e308 …
          wherry: … 1e+308 …
    - suite: extremes
      cases:
        - an int64 of 9223372036854775808
      differences:
        - at: body.message
          official: … 9223372036854775808 …
          wherry: … 9223372036854776000 …

- reason: Wherry decodes text at once, with one U+FFFD for a cut-off character. Go keeps bytes that are not UTF-8.
  entries:
    - suite: extremes
      cases:
        - the bytes %E2%82
      differences:
        - at: body.data.a
          official: ��.
          wherry: �.
    - suite: extremes
      cases:
        - the bytes %F0%9F%98
      differences:
        - at: body.data.a
          official: ���.
          wherry: �.
    - suite: extremes
      cases:
        - the label %ED%A0%80 in a query
      differences:
        - at: body.message
          official: '… "\xed\xa0\x80": …'
          wherry: '… "���": …'
    - suite: extremes
      cases:
        - the label %FF in a query
      differences:
        - at: body.message
          official: '… "\xff": …'
          wherry: '… "�": …'
    - suite: extremes
      cases:
        - the name %ED%A0%80 in a path
      differences:
        - at: body.message
          official: … "\xed\xa0\x80" …
          wherry: … "���" …
    - suite: extremes
      cases:
        - the name %FF in a path
      differences:
        - at: body.message
          official: configmaps "\xff" not found
          wherry: configmaps "�" not found

- reason: Upstream's CEL reads bytes only in the URL alphabet of base64, which the format itself refuses. Wherry reads the standard one too.
  entries:
    - suite: extremes
      cases:
        - 'bytes: "++//"'
      steps: [1]
      differences:
        - at: status
          official: 422
          wherry: 201
