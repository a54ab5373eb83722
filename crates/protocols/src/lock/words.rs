use crate::protocols::Notes;
use crate::protocols::entry::notes;

pub(super) const NOTES: Notes = notes!("lock");
