/// The description of the history format, at the end of `--help`.
pub(super) const FORMAT: &str = r#"A history is a list of events in real-time order, one JSON object a line, in Jepsen's terms:
  {"process":0,"type":"invoke","f":"write","key":"a","value":1}
  {"process":1,"type":"invoke","f":"cas","key":"a","value":[1,4]}
  {"process":0,"type":"ok","f":"write","key":"a","value":null}
  {"process":1,"type":"info"}
  {"process":2,"type":"invoke","f":"read","key":"a"}
  {"process":2,"type":"ok","f":"read","key":"a","value":4}

process  a number or a string. A process does one operation at a time. Events of the process "nemesis" are
         ignored.
type     invoke: an operation begins.
         ok: it took effect.
         fail: it did not, and never will. This says nothing of the state: a cas that failed need not have
         found another value.
         info: nobody knows. It may take effect later or never, and its process must invoke nothing more. An
         operation without a completion counts as info.
f        the operation, as listed under --model. A completion may leave it out.
key      a number or a string that names the object. Each key is judged on its own. The key may be missing;
         a completion may leave it out.
         If every value is a pair [key, value], as in Jepsen's independent tests, the key is taken from there.
         Where a pair could also be the value itself, the answer says how it was read.
value    of an invoke the argument, of an ok the result. Missing is null. Only the results of read, get,
         dequeue, balance and a fenced lock's acquire matter. Others may be anything but false: what did not
         take effect is a fail. 1 and 1.0 are equal, 1 and "1" are not.

Other fields and blank lines are ignored. If the history is not linearizable, you get its longest linearizable
prefix: up to that line it is linearizable, and with one line more it is not. The operation that completes in that
next line cannot be placed. If an operation fails there instead, you get one that has no place without it.

Exits with 0 if the history is linearizable, 1 if not, 2 if it cannot be read (the message names the line), and 3 if
--seconds ran out before the verdict."#;
