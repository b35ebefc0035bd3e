# A teacher's own drill, which is quick.
title: A note is in the way
difficulty: easy
machine: worker
complaint: There is a note on {{machine}}.
fault:
  - run: echo urgent >/etc/note
signs:
  - { run: cat /etc/note, shows: urgent, means: Somebody was here. }
hints: [Look in /etc.]
cause: Somebody left a note.
chapter: https://example.com/notes
solution:
  - run: rm /etc/note
check:
  - { symptom: The note is still there., run: test ! -s /etc/note }
