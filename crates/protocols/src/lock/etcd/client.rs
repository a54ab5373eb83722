//! The etcd lock's client: it opens a session, joins the queue, and waits for the key before its own to be deleted.

use faultline_arenas::Row;
use faultline_arenas::connection::{Connection, Numbering, Taken, Ticket};
use faultline_arenas::lock::ledger::Fence;
use faultline_arenas::lock::{IGNORED, Job, Progress, REPLY_TIMEOUT, event, third_of};
use faultline_kernel::services::etcd::{
    self, Compare, Done, Error, Header, Key, KeyValue, Keys, LeaseId, Op, Range, Relation, Request,
    Response, Revision, Target, ToClient, Txn,
};
use faultline_kernel::text::Text;
use faultline_kernel::{Rule, Span, ran};

use super::{Cx, EtcdLock, LEASE, Message, Timer, prefix};

#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(crate) struct Client {
    step: MutexStep,
    lease: Option<LeaseId>,
    /// The create revision of the client's key, or 0 until that is known.
    place: Revision,
    /// The stream of requests, shared by all sessions of an attempt. A watch is identified by its request's ticket.
    requests: Connection,
    /// The stream of this lease's renewals.
    renewals: Connection,
    /// The server's term when the client last heard from it.
    raft_term: u64,
    /// Whether a renewal was not answered in time, so that messages from etcd may be lost.
    unheard: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
enum MutexStep {
    #[default]
    Granting,
    /// The client puts its key, and reads which key is first in the queue.
    Enqueueing,
    /// The client reads which key is before its own.
    Looking,
    /// The client asks to watch this key, which existed at this revision.
    Asking(Key, Revision),
    /// The client waits until this key is deleted. It saw the key at the first revision. The second is the latest that
    /// it knows of: if the server reports a later one, the watch may have missed an event.
    Waiting(Key, Revision, Revision),
    /// The client has found no key before its own, and checks that its own still exists.
    Checking,
    Holding,
    /// The client held the lock, and knows that its lease has expired.
    Expired,
}

impl Client {
    /// Returns the client's key, which is named after its lease.
    fn key(&self, job: Job) -> Option<Key> {
        self.lease.map(|lease| format!("{}{lease}", prefix(job.order)).into())
    }

    /// Returns whether the client is waiting for its turn. It keeps waiting even if its lease expires.
    pub(super) fn is_in_queue(&self) -> bool {
        matches!(
            self.step,
            MutexStep::Looking
                | MutexStep::Asking(..)
                | MutexStep::Waiting(..)
                | MutexStep::Checking
        )
    }

    pub(super) fn glance(&self) -> Vec<Row> {
        let mut rows = Vec::new();
        let lease =
            |lease: LeaseId| Row::new(Text::new("lease", "租约"), LEASE.with([lease.into()]));
        rows.extend(self.lease.map(lease));
        if self.place > Revision::default() {
            rows.push(Row::new(Text::new("create revision", "创建修订号"), self.place));
        }
        if let MutexStep::Asking(key, _) | MutexStep::Waiting(key, ..) = &self.step {
            rows.push(Row::new(Text::new("waits for the deletion of", "等待被删除的键"), key));
        }
        rows
    }
}

impl EtcdLock {
    /// Opens a session by requesting a lease, which is the first step of acquiring the lock.
    pub(super) fn open_session(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        *client = Client {
            requests: client.requests.in_epoch(job.id.number),
            renewals: Connection::new(Numbering::InOrder, job.id.number),
            ..Client::default()
        };
        cx.set_timer(Timer::SinceSent, self.time_to_live());
        self.ask(client, job, MutexStep::Granting, cx);
    }

    fn time_to_live(&self) -> Span {
        Span::s(self.time_to_live.into())
    }

    fn ask(&self, client: &mut Client, job: Job, step: MutexStep, cx: &mut Cx) {
        client.step = step;
        if let Some(request) = self.request(client, job) {
            send(client.requests.ask(Timer::ReplyTimeout, REPLY_TIMEOUT, cx), request, cx);
        }
    }

    /// Repeats the current request. Executing it twice is safe: a second lease expires unused, the key is
    /// put only once, and the other requests change nothing.
    pub(super) fn ask_again(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        if let Some(request) = self.request(client, job) {
            send(client.requests.ask_again(Timer::ReplyTimeout, REPLY_TIMEOUT, cx), request, cx);
        }
    }

    fn request(&self, client: &Client, job: Job) -> Option<Request> {
        let look = |range| Request::Op(Op::Range(range));
        Some(match &client.step {
            MutexStep::Granting => Request::LeaseGrant(self.time_to_live),
            MutexStep::Enqueueing => Request::Txn(enqueue(client.key(job)?, client.lease, job)),
            MutexStep::Looking => {
                let before = Revision(client.place.0.saturating_sub(1));
                look(Range::newest(prefix(job.order), before))
            }
            MutexStep::Asking(key, seen) | MutexStep::Waiting(key, seen, _) => Request::Watch {
                keys: Keys::One(key.clone()),
                from: (!self.watches_from_now).then_some(*seen),
            },
            MutexStep::Checking => look(Range::of(client.key(job)?)),
            MutexStep::Holding | MutexStep::Expired => return None,
        })
    }

    /// Renews the lease, normally after a third of its time to live.
    pub(super) fn keep_alive(&self, client: &mut Client, cx: &mut Cx) {
        let Some(lease) = client.lease else { return };
        let mut wait = third_of(self.time_to_live());
        if client.renewals.is_open() {
            client.unheard = true;
            // The real client retries every 500 ms. This one retries at shrinking intervals as the lease runs out.
            let half = cx.remaining(Timer::Deadline).map(|left| Span::us(left.as_us() / 2));
            wait = half.map_or(wait, |half| half.max(Span::s(1)).min(wait));
        }
        let ticket = client.renewals.renew(Timer::SinceSent, self.time_to_live(), cx);
        cx.set_timer(Timer::KeepAlive, wait);
        send(ticket, Request::LeaseKeepAlive(lease), cx);
    }

    pub(super) fn on_answer(
        &self,
        client: &mut Client,
        job: Job,
        answer: &ToClient,
        cx: &mut Cx,
    ) -> (Rule, Progress) {
        match answer {
            ToClient::Reply(number, header, Ok(Response::KeptAlive(lease, left))) => {
                if client.lease != Some(*lease) {
                    return IGNORED;
                }
                let taken = client.renewals.take(Ticket::unpack(*number), Timer::SinceSent, cx);
                match left {
                    Some(_) => ran!(self.on_kept_alive(client, job, *header, taken, cx)),
                    None if client.is_in_queue() => {
                        ran!(self.hear_again(client, job, *header, cx))
                    }
                    None => ran!(self.on_expired(client, job, cx)),
                }
            }
            ToClient::Reply(number, header, reply) => {
                match client.requests.take(Ticket::unpack(*number), Timer::ReplyTimeout, cx) {
                    Some(_) => self.on_reply(client, job, *header, reply, cx),
                    None => IGNORED,
                }
            }
            ToClient::Events(number, _, events)
                if client.requests.is_current(Ticket::unpack(*number)) =>
            {
                let awaited = |key| events.iter().any(|event| is_deletion(event, key));
                match &client.step {
                    MutexStep::Asking(key, _) | MutexStep::Waiting(key, ..) if awaited(key) => {
                        ran!(self.on_deletion(client, job, cx))
                    }
                    _ => IGNORED,
                }
            }
            ToClient::Events(..) => IGNORED,
        }
    }

    fn on_reply(
        &self,
        client: &mut Client,
        job: Job,
        header: Header,
        reply: &Result<Response, Error>,
        cx: &mut Cx,
    ) -> (Rule, Progress) {
        client.raft_term = header.raft_term;
        match (&client.step, reply) {
            (MutexStep::Granting, Ok(Response::Granted(lease, _))) => {
                ran!(self.on_granted(client, job, *lease, cx))
            }
            (MutexStep::Enqueueing, Ok(Response::Txn { succeeded, done })) => {
                let created = succeeded.then_some(header.revision);
                ran!(self.on_enqueued(client, job, (created, done), cx))
            }
            (MutexStep::Looking, Ok(Response::Done(Done::Range(found)))) => {
                ran!(self.on_look(client, job, found.first(), header.revision, cx))
            }
            (MutexStep::Asking(key, seen), Ok(Response::Watching)) => {
                client.step = MutexStep::Waiting(key.clone(), *seen, header.revision);
                cx.happens(event::WAITS.of([job.order.into()]));
                (Rule("on_reply"), Progress::Pending)
            }
            (MutexStep::Checking, Ok(Response::Done(Done::Range(found)))) if !found.is_empty() => {
                ran!(self.enter(client, cx))
            }
            // The lease has expired, and its key is deleted.
            (MutexStep::Checking, Ok(_)) | (_, Err(_)) => {
                ran!(self.on_expired(client, job, cx))
            }
            _ => IGNORED,
        }
    }

    /// Stores the new lease, and joins the queue with a key that is named after it.
    fn on_granted(&self, client: &mut Client, job: Job, lease: LeaseId, cx: &mut Cx) {
        client.lease = Some(lease);
        if let Some(left) = cx.take_timer(Timer::SinceSent) {
            cx.set_timer(Timer::Deadline, left);
        }
        cx.set_timer(Timer::KeepAlive, third_of(self.time_to_live()));
        self.ask(client, job, MutexStep::Enqueueing, cx);
    }

    /// Records the client's place in the queue. Takes the lock if its key is first, and otherwise looks
    /// up the key before it.
    fn on_enqueued(
        &self,
        client: &mut Client,
        job: Job,
        (created, done): (Option<Revision>, &[Done]),
        cx: &mut Cx,
    ) -> Progress {
        let first_of = |at: usize| match done.get(at) {
            Some(Done::Range(pairs)) => pairs.first().map(|pair| pair.create_revision),
            _ => None,
        };
        client.place = created.or(first_of(0)).unwrap_or_default();
        if first_of(1) == Some(client.place) {
            return self.enter(client, cx);
        }
        self.ask(client, job, MutexStep::Looking, cx);
        Progress::Pending
    }

    /// Watches the key before the client's own. If there is none, it is the client's turn.
    fn on_look(
        &self,
        client: &mut Client,
        job: Job,
        before: Option<&KeyValue>,
        seen: Revision,
        cx: &mut Cx,
    ) -> Progress {
        let next = match before {
            Some(pair) => MutexStep::Asking(pair.key.clone(), seen),
            None if !self.checks_own_key => return self.enter(client, cx),
            None => MutexStep::Checking,
        };
        self.ask(client, job, next, cx);
        Progress::Pending
    }

    /// Reads the queue again, because the key before the client's own was deleted.
    fn on_deletion(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        cancel_watch(client, cx);
        self.ask(client, job, MutexStep::Looking, cx);
    }

    /// Tells the worker that it holds the lock, as far as the client can know.
    fn enter(&self, client: &mut Client, cx: &mut Cx) -> Progress {
        client.step = MutexStep::Holding;
        let fence = self.fencing.then_some(Fence(client.place.0));
        let left = cx.remaining(Timer::Deadline).unwrap_or_default();
        Progress::Granted { fence, lease: Some(left) }
    }

    /// Extends the lease's deadline, if the reply belongs to the pending renewal.
    fn on_kept_alive(
        &self,
        client: &mut Client,
        job: Job,
        header: Header,
        taken: Option<Taken>,
        cx: &mut Cx,
    ) -> Progress {
        let left = taken.and_then(|taken| taken.left);
        if let Some(left) = left {
            cx.set_timer(Timer::Deadline, left);
        }
        self.hear_again(client, job, header, cx);
        match (&client.step, left) {
            (MutexStep::Holding, Some(left)) => Progress::Renewed(left),
            _ => Progress::Pending,
        }
    }

    /// Repeats the current request or watch if etcd's reply to a renewal suggests that the connection or
    /// an event was lost.
    fn hear_again(&self, client: &mut Client, job: Job, header: Header, cx: &mut Cx) {
        let mut lost = client.unheard || header.raft_term > client.raft_term;
        client.unheard = false;
        client.raft_term = header.raft_term;
        if let MutexStep::Waiting(.., known) = &mut client.step {
            // With `watch-from: now`, a new watch would not report the missed events.
            lost |= header.revision > *known && !self.watches_from_now;
            *known = header.revision;
        }
        if lost {
            self.ask_again(client, job, cx);
        }
    }

    /// Ends the session when etcd reports that the lease has expired. There is nothing left to release.
    fn on_expired(&self, client: &mut Client, job: Job, cx: &mut Cx) -> Progress {
        client.lease = None;
        self.end_session(client, job, cx)
    }

    /// Ends the session. A worker that holds the lock is told, and decides for itself whether to continue.
    pub(super) fn end_session(&self, client: &mut Client, job: Job, cx: &mut Cx) -> Progress {
        if matches!(client.step, MutexStep::Holding | MutexStep::Expired) {
            client.step = MutexStep::Expired;
            client.renewals.abandon();
            stop_timers(cx);
            return Progress::Lost;
        }
        self.close_session(client, job, cx);
        Progress::Busy
    }

    /// Deletes the key and revokes the lease. If etcd does not get this, the lease expires.
    pub(super) fn close_session(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        stop_timers(cx);
        if let MutexStep::Asking(..) | MutexStep::Waiting(..) = client.step {
            cancel_watch(client, cx);
        }
        client.requests.abandon();
        let ticket = client.requests.ticket();
        if let Some((key, lease)) = client.key(job).zip(client.lease) {
            send(ticket, Request::Op(Op::Delete(Keys::One(key))), cx);
            send(ticket, Request::LeaseRevoke(lease), cx);
        }
        *client = Client { requests: client.requests, ..Client::default() };
    }
}

fn send(ticket: Ticket, request: Request, cx: &mut Cx) {
    cx.send(cx.server(0), Message::ToServer(ticket.pack(), request));
}

fn cancel_watch(client: &Client, cx: &mut Cx) {
    let watch = client.requests.ticket();
    send(watch, Request::CancelWatch(watch.pack()), cx);
}

fn stop_timers(cx: &mut Cx) {
    for timer in [Timer::Deadline, Timer::KeepAlive, Timer::ReplyTimeout, Timer::SinceSent] {
        cx.cancel_timer(timer);
    }
}

/// Builds the transaction that puts the key unless it exists, and in either case reads which key is first.
fn enqueue(key: Key, lease: Option<LeaseId>, job: Job) -> Txn {
    let target = Target::CreateRevision(Revision(0));
    let own = Range::of(key.clone());
    let first = Op::Range(Range::oldest(prefix(job.order)));
    let value = job.id.to_string().into();
    Txn {
        compare: vec![Compare { key: key.clone(), target, relation: Relation::Equal }],
        success: vec![Op::Put { key, value, lease }, first.clone()],
        failure: vec![Op::Range(own), first],
    }
}

fn is_deletion(event: &etcd::Event, of: &Key) -> bool {
    matches!(event, etcd::Event::Delete { key, .. } if key == of)
}
