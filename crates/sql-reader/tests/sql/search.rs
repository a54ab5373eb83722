//! A small search over a recipe: every order of steps, every pick of a row, every waking order, and every victim.

use std::collections::{BTreeSet, HashSet};

use faultline_sql::{Abort, Answer, Call, Ending, Level, Next, Recipe, Refusal, Server, Session};

#[derive(Clone, PartialEq, Eq, Hash)]
struct World {
    server: Server,
    calls: Vec<Call>,
    waits: Vec<bool>,
    redis: BTreeSet<String>,
}

impl World {
    fn after(
        &self,
        recipe: &Recipe,
        who: Session,
        act: impl FnOnce(&mut World) -> Option<Answer>,
    ) -> World {
        let (mut next, nth) = (self.clone(), who.0 as usize);
        let answer = act(&mut next);
        next.waits[nth] = answer.is_none();
        if let Some(answer) = answer {
            next.calls[nth].hear(recipe, &answer);
        }
        next.closed(recipe, who)
    }

    fn closed(mut self, recipe: &Recipe, who: Session) -> World {
        if matches!(self.calls[who.0 as usize].next(recipe), Next::End(_)) {
            self.server.disconnect(who);
        }
        self
    }

    fn successors(&self, recipe: &Recipe) -> Result<Vec<World>, Refusal> {
        if let Some((who, rows)) = self.server.undecided() {
            let after = |nth| self.after(recipe, who, |world| world.server.pick(who, nth));
            return Ok((0..rows).map(after).collect());
        }
        let mut all = Vec::new();
        for who in self.server.runnable() {
            all.push(self.after(recipe, who, |world| world.server.resume(who)));
        }
        for who in self.server.deadlocked() {
            all.push(
                self.after(recipe, who, |world| Some(world.server.abort(who, Abort::Deadlock))),
            );
        }
        for (nth, call) in self.calls.iter().enumerate().filter(|(nth, _)| !self.waits[*nth]) {
            let who = Session(nth as u32);
            match call.next(recipe) {
                Next::Send(batch) => all.push(self.after(recipe, who, |world| {
                    let mut answers = batch.iter().map(|sql| world.server.execute(who, sql));
                    let failed = answers
                        .by_ref()
                        .take(batch.len() - 1)
                        .find(|it| !matches!(it, Some(Answer::Done(..))));
                    failed.or_else(|| answers.next()).flatten()
                })),
                Next::Lock(name) if self.redis.contains(&name) => {}
                step @ (Next::Lock(_) | Next::Unlock(_)) => {
                    let mut next = self.clone();
                    match step {
                        Next::Lock(name) => next.redis.insert(name),
                        Next::Unlock(name) => next.redis.remove(&name),
                        _ => unreachable!(),
                    };
                    next.calls[nth].locked(recipe);
                    all.push(next.closed(recipe, who));
                }
                Next::Refused(refusal) => return Err(refusal),
                Next::End(_) => {}
            }
        }
        Ok(all)
    }
}

/// Returns the verdict in the words of `truth.tsv`, or "unfinished" after `most` states.
pub(super) fn verdict(recipe: &Recipe, level: Level, most: usize) -> Result<String, Refusal> {
    let calls: Vec<Call> = (0..recipe.calls()).map(|nth| recipe.call(nth)).collect();
    let waits = vec![false; calls.len()];
    let mut stack =
        vec![World { server: recipe.server(level)?, calls, waits, redis: BTreeSet::new() }];
    let (mut seen, mut broken, mut failures) = (HashSet::new(), BTreeSet::new(), Vec::new());
    while let Some(world) = stack.pop() {
        if seen.len() == most {
            return Ok("unfinished".to_owned());
        } else if !seen.insert(world.clone()) {
            continue;
        }
        for never in recipe.nevers() {
            if !world.server.finds(never)?.is_empty() {
                broken.insert(never.name.clone());
            }
        }
        for call in &world.calls {
            if let Next::End(Ending::Failed(failure)) = call.next(recipe) {
                failures.push(failure);
            }
        }
        let next = world.successors(recipe)?;
        assert!(
            !next.is_empty() || !world.waits.contains(&true) || recipe.locks_in_redis(),
            "a wait never ends"
        );
        stack.extend(next);
    }
    Ok(if !broken.is_empty() {
        Vec::from_iter(broken).join("+")
    } else if failures.iter().any(|failure| failure.is_deadlock()) {
        "safe_deadlock".to_owned()
    } else if failures.iter().any(|failure| failure.is_serialization()) {
        "safe_retry".to_owned()
    } else {
        "safe".to_owned()
    })
}
