//! Assigns items to drawn elements.
//!
//! An item keeps its element while it is visible. A new item reuses the element of a removed item
//! at the same position, so a jump through the run updates elements instead of creating them.
//! Moving an element would lose its style, its layout and the focus.

#[derive(Clone, Debug, Default)]
pub struct Slots {
    /// The number and slot of each item of the previous call, in order.
    last: Vec<(u64, usize)>,
    /// The highest slot assigned so far.
    fresh: usize,
}

impl Slots {
    /// Returns a slot for each of the `items`, in their order.
    pub fn assign(&mut self, items: Vec<u64>) -> Vec<usize> {
        let (mut slots, mut next) = (Vec::new(), 0);
        for item in &items {
            let known = self.last.iter().position(|(known, _)| known == item);
            let is_free =
                |(old, slot): &(u64, usize)| !items.contains(old) && !slots.contains(slot);
            if let Some(at) =
                known.or_else(|| self.last.get(next).is_some_and(is_free).then_some(next))
            {
                slots.push(self.last[at].1);
                next = at + 1;
            } else {
                self.fresh += 1;
                slots.push(self.fresh);
            }
        }
        self.last = items.into_iter().zip(slots.iter().copied()).collect();
        slots
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_stays_keeps_its_slot_and_what_comes_takes_the_free_one_in_its_place() {
        let mut slots = Slots::default();
        let first = slots.assign(vec![10, 11, 12]);
        let stepped = slots.assign(vec![11, 12, 13]);
        assert!(stepped[..2] == first[1..] && !first.contains(&stepped[2]));
        assert_eq!(slots.assign(vec![11, 20, 13]), stepped);
        let jumped = slots.assign(vec![70, 71, 72, 73]);
        assert_eq!(jumped[..3], stepped[..]);
        let mut unique = jumped.clone();
        unique.dedup();
        assert_eq!(unique.len(), 4);
    }
}
