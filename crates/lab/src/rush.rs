//! Plays the customers of a rush hour in the worker, without replacing the job of the open sheet.

use faultline_engine::measure::rush::{Dot, RushHour, RushRow};
use serde::{Deserialize, Serialize};

use crate::json;
use crate::message::Topic;

/// A request for the customers' outcomes, one dot each. It replaces the previous request.
#[derive(Serialize, Deserialize)]
pub struct RushAsk {
    topic: Topic,
    number: u32,
    /// The plan, as [`RushHour::text`] writes it.
    rush_hour: String,
    /// For each row, the number of dots that the page has.
    known: Vec<usize>,
}

impl RushAsk {
    /// Writes the request for the dots after the `known` ones. Its reports carry `number`.
    pub fn dots(number: u32, plan: &RushHour, known: Vec<usize>) -> String {
        json::write(&RushAsk { topic: Topic::Rush, number, rush_hour: plan.text(), known })
    }
}

/// The dots computed since the last report.
#[derive(Clone, Serialize, Deserialize)]
pub struct RushReport {
    topic: Topic,
    pub number: u32,
    /// The new dots of each row.
    pub dots: Vec<Vec<Dot>>,
}

/// The customers that are still to be played.
#[derive(Default)]
pub(crate) struct Crowd {
    number: u32,
    customers: usize,
    /// Each row with its next customer.
    rows: Vec<(RushRow, usize)>,
}

impl Crowd {
    pub(crate) fn of(ask: &RushAsk) -> Crowd {
        let Ok(plan) = RushHour::read(&ask.rush_hour) else { return Crowd::default() };
        let rows = plan.rows().into_iter().zip(ask.known.iter().copied()).collect();
        Crowd { number: ask.number, customers: plan.customers(), rows }
    }

    pub(crate) fn is_busy(&self) -> bool {
        self.rows.iter().any(|(_, next)| *next < self.customers)
    }

    /// Plays customers while there is time, always from the row that has played the fewest. Returns the report.
    pub(crate) fn work(&mut self, has_time: &dyn Fn() -> bool) -> String {
        let mut dots = vec![Vec::new(); self.rows.len()];
        while let Some(((row, next), dots)) =
            self.rows.iter_mut().zip(&mut dots).min_by_key(|((_, next), _)| *next)
            && *next < self.customers
        {
            dots.push(row.play(*next).1);
            *next += 1;
            if !has_time() {
                break;
            }
        }
        json::write(&RushReport { topic: Topic::Rush, number: self.number, dots })
    }
}
