//! The meta commands: `mg`, `ms` and `md`.

use super::request::{Content, Flag};
use super::{Bytes, ExpiringCache, Item, Key, Mark, Reply};

impl ExpiringCache<'_> {
    /// Handles `mg key flags*`. The flags take effect in the order given.
    pub(super) fn meta_get(&mut self, key: &Key, flags: &[Flag]) -> Reply {
        let missed = self.item(key).is_none();
        if missed {
            if !flags.iter().any(|flag| matches!(flag, Flag::Vivify(_))) {
                return Reply::En;
            }
            self.put(key, Bytes::default(), 0);
        }
        let mut won = missed;
        let mut marks = Vec::new();
        for flag in flags {
            let left_s = self.left_s(key);
            let Some(item) = self.cache.items.get(key) else { break };
            match flag {
                Flag::Cas => marks.push(Mark::Cas(item.cas)),
                Flag::ClientFlags => marks.push(Mark::ClientFlags(item.client_flags)),
                Flag::Ttl => marks.push(Mark::Ttl(left_s)),
                Flag::Recache(below) if !missed && !item.token_sent => {
                    won |= left_s.is_some_and(|left| left * 1_000 < self.lifetime_ms(*below));
                }
                Flag::Vivify(exptime) if missed => self.expire_in(key, *exptime),
                Flag::Exptime(exptime) => self.expire_in(key, *exptime),
                _ => {}
            }
        }
        let Some(item) = self.cache.items.get_mut(key) else { return Reply::En };
        if item.token_sent {
            marks.push(Mark::AlreadySent);
        }
        if item.stale {
            marks.push(Mark::Stale);
            won |= !item.token_sent;
        }
        if won {
            marks.push(Mark::Won);
            item.token_sent = true;
        }
        if flags.contains(&Flag::Value) {
            Reply::Va(item.value.clone(), marks)
        } else {
            Reply::Hd(marks)
        }
    }

    /// Returns the remaining time to live of `key` in seconds, rounded up.
    fn left_s(&self, key: &Key) -> Option<u64> {
        self.deadlines.remaining_ms(key).map(|ms| ms.div_ceil(1_000))
    }

    /// Handles `ms key length flags*`.
    pub(super) fn meta_set(&mut self, key: &Key, value: &Bytes, flags: &[Flag]) -> Reply {
        let content = Content {
            value: value.clone(),
            client_flags: flags.iter().find_map(Flag::client_flags).unwrap_or_default(),
            exptime: flags.iter().find_map(Flag::exptime).unwrap_or_default(),
        };
        let Some(cas) = flags.iter().find_map(Flag::if_cas) else {
            self.set(key, &content);
            return Reply::HD;
        };
        let old = self.item(key).cloned();
        if let Some(Item { cas: newer, token_sent, .. }) = old
            && flags.contains(&Flag::Invalidate)
            && (1..newer).contains(&cas)
        {
            self.put(key, content.value, content.client_flags);
            let item = self.cache.items.get_mut(key);
            if let Some(item) = item {
                item.stale = true;
                item.token_sent = token_sent;
            }
            return Reply::HD;
        }
        match self.cas(key, &content, cas) {
            Reply::Stored => Reply::HD,
            Reply::Exists => Reply::Ex,
            _ => Reply::Nf,
        }
    }

    /// Handles `md key flags*`.
    pub(super) fn meta_delete(&mut self, key: &Key, flags: &[Flag]) -> Reply {
        let if_cas = flags.iter().find_map(Flag::if_cas);
        match self.item(key) {
            None => return Reply::Nf,
            Some(item) if if_cas.is_some_and(|cas| cas != item.cas) => return Reply::Ex,
            Some(item) if flags.contains(&Flag::Invalidate) => {
                item.stale = true;
                item.token_sent = false;
                self.renumber(key);
                let exptime = flags.iter().find_map(Flag::exptime);
                exptime.into_iter().for_each(|exptime| self.expire_in(key, exptime));
            }
            Some(_) => self.remove(key),
        }
        Reply::HD
    }
}
