//! The client of the lock file.

use faultline_arenas::Row;
use faultline_arenas::lock::ledger::Fence;
use faultline_arenas::lock::{self, IGNORED, Job, Progress, REPLY_TIMEOUT, event, third_of};
use faultline_kernel::services::files::{
    Access, Answer, AttributeCache, Call, Done, Fd, Flags, Path, Stat,
};
use faultline_kernel::text::Text;
use faultline_kernel::{Rule, Span, ran};

use super::{FileLock, FileRequest, Handle, Message, Steal};
use crate::lock::timers::Timer;

type Cx<'a, 'w> = lock::Cx<'a, 'w, FileLock>;

/// The descriptor that `open` returns: every request closes what it opens.
const FD: Fd = Fd(3);

/// The client's state. Connection numbers can restart at 0, because requests also carry the attempt's number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Client {
    waits_for: Option<FileRequest>,
    connection: u8,
    /// The number of the last known file in the chain of lock files, or 0 if none is known.
    generation: u32,
    cache: AttributeCache,
}

impl Client {
    pub(super) fn expects(&self, handle: Handle, job: Job) -> bool {
        handle == self.handle(job, handle.ask) && self.waits_for == Some(handle.ask)
    }

    fn handle(&self, job: Job, ask: FileRequest) -> Handle {
        Handle { job: job.id, connection: self.connection, ask }
    }

    /// Clears the cached file attributes, which have expired.
    pub(super) fn forget_attributes(&mut self) {
        self.cache = AttributeCache::default();
    }

    pub(super) fn glance(&self) -> Vec<Row> {
        let word = |ask: FileRequest| match ask {
            FileRequest::Lock => Text::new("the lock", "锁的申请"),
            FileRequest::Age => Text::new("the lock’s age", "锁的年龄"),
            FileRequest::Unlink => Text::new("removing a stale lock", "失效锁的删除"),
            FileRequest::Token => Text::new("a fencing token", "栅栏令牌的申请"),
            FileRequest::Renewal => Text::new("the renewal", "续期"),
            FileRequest::Release => Text::new("the release", "锁的释放"),
        };
        let about = Text::new("waits for the files’ reply about", "在等文件服务器响应");
        self.waits_for.map(|ask| Row::new(about, word(ask))).into_iter().collect()
    }
}

impl FileLock {
    /// Creates the lock file. If the client already knows a file of the chain, checks that file's age instead.
    pub(super) fn begin(&self, client: &mut Client, job: Job, cx: &mut Cx) -> (Rule, Progress) {
        if client.generation == 0 {
            ran!(self.create(client, job, FileRequest::Lock, cx))
        } else {
            ran!(self.judge(client, job, cx))
        }
    }

    /// Creates the lock file, or the next file of the chain, and writes the attempt's identifier into it.
    fn create(&self, client: &mut Client, job: Job, wanted: FileRequest, cx: &mut Cx) {
        let flags = Flags {
            create: true,
            exclusive: self.exclusive,
            truncate: !self.exclusive,
            ..Flags::existing(Access::WriteOnly)
        };
        cx.set_timer(Timer::SinceAsked, self.stale_after);
        let Some(path) = self.path(job.order, client.generation + 1) else { return };
        let mark = job.id.to_string().into_bytes();
        let calls = vec![Call::Open(path, flags), Call::Write(FD, mark), Call::Close(FD)];
        ask(client, job, wanted, calls, cx);
    }

    /// Handles the result of creating the lock file. If the file already existed, checks whether it may be taken over.
    fn on_lock_reply(
        &self,
        client: &mut Client,
        job: Job,
        answers: &[Answer],
        cx: &mut Cx,
    ) -> Progress {
        if succeeded(answers) {
            client.cache = AttributeCache::default();
            self.advance(client);
            if self.fencing {
                self.ask_for_token(client, job, cx);
                return Progress::Pending;
            }
            return self.granted(None, cx);
        }
        cx.cancel_timer(Timer::SinceAsked);
        self.advance(client);
        if self.steal == Steal::Off { Progress::Busy } else { self.judge(client, job, cx) }
    }

    /// Records that the chain of lock files, if there is one, has grown by one file.
    fn advance(&self, client: &mut Client) {
        if self.chained() {
            client.generation += 1;
        }
    }

    /// Finds out how old the lock file is, from the cache if that is allowed.
    fn judge(&self, client: &mut Client, job: Job, cx: &mut Cx) -> Progress {
        let Some(path) = self.path(job.order, client.generation) else { return Progress::Busy };
        let left = cx.remaining(Timer::Attributes).unwrap_or(Span::ZERO);
        if let Some(answer) = client.cache.stat(&path, self.actimeo.minus(left).as_ms()) {
            return self.on_age(client, job, &answer, cx);
        }
        let calls = if self.cached {
            vec![Call::Stat(path)]
        } else {
            let flags = Flags::existing(Access::ReadOnly);
            vec![Call::Open(path, flags), Call::Fstat(FD), Call::Close(FD)]
        };
        ask(client, job, FileRequest::Age, calls, cx);
        Progress::Pending
    }

    fn on_age_reply(
        &self,
        client: &mut Client,
        job: Job,
        answers: &[Answer],
        cx: &mut Cx,
    ) -> Progress {
        let answer = match answers {
            [_, fstat, _] => fstat,
            [answer, ..] => answer,
            [] => return Progress::Busy,
        };
        if let (true, Some(path)) = (self.cached, self.path(job.order, client.generation)) {
            client.cache.learn(&Call::Stat(path), answer);
            cx.set_timer(Timer::Attributes, self.actimeo);
        }
        self.on_age(client, job, answer, cx)
    }

    /// Takes the lock over if its file is stale or released.
    fn on_age(&self, client: &mut Client, job: Job, answer: &Answer, cx: &mut Cx) -> Progress {
        let Ok(Done::Stat(Stat::File { links, age_ms, .. })) = answer else {
            return Progress::Busy;
        };
        let stale = *age_ms >= self.stale_after.as_ms();
        match self.steal {
            Steal::NextGeneration if *links > 1 => self.create(client, job, FileRequest::Lock, cx),
            Steal::NextGeneration if stale => {
                cx.happens(event::SUSPECTS.of([job.order.into()]));
                self.create(client, job, FileRequest::Lock, cx);
            }
            Steal::Unlink if stale => {
                cx.happens(event::SUSPECTS.of([job.order.into()]));
                self.unlink(client, job, cx);
            }
            _ => return Progress::Busy,
        }
        Progress::Pending
    }

    /// Deletes the lock file by name, whoever owns it now.
    fn unlink(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        if let Some(path) = self.path(job.order, client.generation) {
            client.cache.forget(&path);
            ask(client, job, FileRequest::Unlink, vec![Call::Unlink(path)], cx);
        }
    }

    /// Appends a byte to the counter file. The file position after that byte is the fencing token.
    fn ask_for_token(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        let flags = Flags { create: true, append: true, ..Flags::existing(Access::WriteOnly) };
        if let Some(path) = Path::new(&format!("order-{}.fence", job.order)) {
            let byte = vec![b'.'];
            let calls = vec![
                Call::Open(path, flags),
                Call::Write(FD, byte),
                Call::Tell(FD),
                Call::Close(FD),
            ];
            ask(client, job, FileRequest::Token, calls, cx);
        }
    }

    fn on_token_reply(&self, answers: &[Answer], cx: &mut Cx) -> Progress {
        match answers {
            [_, _, Ok(Done::Count(position)), _] => self.granted(Some(Fence(*position)), cx),
            _ => Progress::Busy,
        }
    }

    fn granted(&self, fence: Option<Fence>, cx: &mut Cx) -> Progress {
        let left = cx.take_timer(Timer::SinceAsked).unwrap_or_default();
        if !self.expires() {
            return Progress::Granted { fence, lease: None };
        }
        if self.watchdog {
            cx.set_timer(Timer::Watchdog, third_of(self.stale_after));
            if self.chained() {
                cx.set_timer(Timer::LetGo, self.longest_hold);
            }
        }
        Progress::Granted { fence, lease: Some(left) }
    }

    /// Renews the lock file after a third of `stale-after`, unless the last renewal still waits for its reply.
    pub(super) fn renew(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        cx.set_timer(Timer::Watchdog, third_of(self.stale_after));
        if client.waits_for.is_some() {
            return;
        }
        if self.chained() {
            self.create(client, job, FileRequest::Renewal, cx);
        } else if let Some(path) = self.path(job.order, 0) {
            cx.set_timer(Timer::SinceAsked, self.stale_after);
            ask(client, job, FileRequest::Renewal, vec![Call::Touch(path)], cx);
        }
    }

    fn on_renewal_reply(&self, client: &mut Client, answers: &[Answer], cx: &mut Cx) -> Progress {
        if succeeded(answers) {
            self.advance(client);
            return Progress::Renewed(cx.take_timer(Timer::SinceAsked).unwrap_or_default());
        }
        cx.cancel_timer(Timer::SinceAsked);
        stop_renewing(cx);
        Progress::Lost
    }

    /// Gives up a request that the server has not answered. The client cannot know whether it was executed.
    pub(super) fn on_reply_timeout(&self, client: &mut Client, cx: &mut Cx) -> Progress {
        cx.cancel_timer(Timer::SinceAsked);
        client.connection = client.connection.wrapping_add(1);
        match client.waits_for.take() {
            Some(FileRequest::Renewal | FileRequest::Release) | None => Progress::Pending,
            Some(_) => Progress::Busy,
        }
    }

    pub(super) fn on_reply(
        &self,
        client: &mut Client,
        job: Job,
        ask: FileRequest,
        answers: &[Answer],
        cx: &mut Cx,
    ) -> (Rule, Progress) {
        client.waits_for = None;
        cx.cancel_timer(Timer::ReplyTimeout);
        match ask {
            FileRequest::Lock => ran!(self.on_lock_reply(client, job, answers, cx)),
            FileRequest::Age => ran!(self.on_age_reply(client, job, answers, cx)),
            FileRequest::Unlink => ran!(self.create(client, job, FileRequest::Lock, cx)),
            FileRequest::Token => ran!(self.on_token_reply(answers, cx)),
            FileRequest::Renewal => ran!(self.on_renewal_reply(client, answers, cx)),
            FileRequest::Release => IGNORED,
        }
    }

    /// Releases the lock, without waiting for a reply.
    pub(super) fn give_back(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        cx.cancel_timer(Timer::ReplyTimeout);
        cx.cancel_timer(Timer::SinceAsked);
        stop_renewing(cx);
        let Some(path) = self.path(job.order, client.generation) else { return };
        let call = match Path::new(&format!("{path}.free")) {
            Some(free) if self.chained() => Call::Link(path, free),
            _ => Call::Unlink(path),
        };
        let handle = client.handle(job, FileRequest::Release);
        client.waits_for = None;
        client.connection = 0;
        cx.send(cx.server(0), Message::Request { handle, calls: vec![call] });
    }
}

/// Stops the watchdog, because the lock is released or lost, or the work has taken too long.
pub(super) fn stop_renewing(cx: &mut Cx) {
    cx.cancel_timer(Timer::Watchdog);
    cx.cancel_timer(Timer::LetGo);
}

fn ask(client: &mut Client, job: Job, ask: FileRequest, calls: Vec<Call>, cx: &mut Cx) {
    client.waits_for = Some(ask);
    cx.set_timer(Timer::ReplyTimeout, REPLY_TIMEOUT);
    let handle = client.handle(job, ask);
    cx.send(cx.server(0), Message::Request { handle, calls });
}

/// Returns whether all calls succeeded. The server stops at the first failure, so only the last answer matters.
fn succeeded(answers: &[Answer]) -> bool {
    answers.last().is_some_and(Result::is_ok)
}
