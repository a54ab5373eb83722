//! The requests to the laboratory's worker, which runs one job of each topic at a time. `shell::view::worker` delivers
//! them.

use std::rc::Rc;

use faultline_engine::words::Lang;
use faultline_lab::alike::AlikeAsk;
use faultline_lab::fix::FixAsk;
use faultline_lab::message::{FromWorker, Topic};
use faultline_lab::repair::RepairAsk;
use faultline_lab::rivals::RivalsAsk;
use faultline_lab::tracks::TracksAsk;
use faultline_lab::weak_spots::SpotsAsk;
use faultline_lab::{Ask, Command};

/// The ticket of a job. Its owner takes the reports that have its number, so a stale report has no receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Job {
    topic: Topic,
    pub number: u32,
}

/// A report of the worker, or `None` if the worker has failed and all its jobs are lost.
pub type WorkerNews<'a> = Option<&'a FromWorker>;

#[derive(Clone, Default, PartialEq)]
pub struct Jobs {
    /// The number of requests so far.
    count: u32,
    /// The requests of each topic's latest job, the oldest first.
    requests: Vec<Request>,
}

#[derive(Clone, PartialEq)]
struct Request {
    serial: u32,
    job: Job,
    text: Rc<str>,
}

impl Jobs {
    /// Starts a job in place of the topic's last one. `write` gets the job's number.
    pub fn start(&mut self, topic: Topic, write: &dyn Fn(u32) -> String) -> Job {
        self.requests.retain(|request| request.job.topic != topic);
        self.go_on(topic, write)
    }

    /// Sends a further request to the topic's job, which gets a new ticket.
    pub(crate) fn go_on(&mut self, topic: Topic, write: &dyn Fn(u32) -> String) -> Job {
        let job = Job { topic, number: self.count + 1 };
        self.push(job, write(job.number));
        job
    }

    pub fn cancel(&mut self, job: Option<Job>) {
        if let Some(job) = job.filter(|job| self.is_running(*job)) {
            // The trial of a lesson's fix answers a stop, so it must get the request first.
            self.requests
                .retain(|request| request.job.topic != job.topic || job.topic == Topic::Fix);
            self.push(job, stop_request(job));
        }
    }

    /// Asks the worker to load what a topic needs while the user reads.
    pub fn prepare(&mut self, topic: Topic) {
        if self.last(topic).is_none() {
            let job = Job { topic, number: 0 };
            self.push(job, stop_request(job));
        }
    }

    /// Tells whether the job was neither cancelled nor replaced. It may have finished.
    pub fn is_running(&self, job: Job) -> bool {
        self.last(job.topic).is_some_and(|last| last.serial == job.number)
    }

    pub fn is_replaced(&self, job: Job) -> bool {
        self.last(job.topic).is_none_or(|last| last.job != job)
    }

    pub fn count(&self) -> u32 {
        self.count
    }

    /// Lists the requests that came after the first `sent`, in order.
    pub fn outgoing(&self, sent: u32) -> impl Iterator<Item = Rc<str>> {
        let later = self.requests.iter().filter(move |request| request.serial > sent);
        later.map(|request| Rc::clone(&request.text))
    }

    /// Returns the last request of a topic.
    pub fn request(&self, topic: Topic) -> Option<Rc<str>> {
        self.last(topic).map(|request| Rc::clone(&request.text))
    }

    fn last(&self, topic: Topic) -> Option<&Request> {
        self.requests.iter().rfind(|request| request.job.topic == topic)
    }

    fn push(&mut self, job: Job, text: String) {
        self.count += 1;
        self.requests.push(Request { serial: self.count, job, text: text.into() });
    }
}

fn stop_request(Job { topic, number }: Job) -> String {
    match topic {
        Topic::Fix => FixAsk::stop(number),
        Topic::Fixes => FixAsk::stop_all(),
        Topic::Draft => FixAsk::stop_draft(),
        Topic::Repair => RepairAsk::cancel(number),
        Topic::Tracks => TracksAsk::nothing(),
        Topic::Spots => SpotsAsk::nothing(),
        Topic::Rivals => RivalsAsk::write(0, Lang::En, String::new(), Vec::new()),
        Topic::Alike => AlikeAsk::nothing(),
        _ => Ask {
            number: 0,
            lang: Lang::En,
            command: Command::Leave,
            values: Vec::new(),
            runs: Vec::new(),
        }
        .write(),
    }
}
