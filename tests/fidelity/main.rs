//! The simulated servers beside the real ones. A comparison whose server is not installed is ignored.
//!
//! Rust's own harness cannot decide that at run time, so the tests are listed in [`main`] and have no attribute.
//! The compiler warns of one that is not listed.

#[path = "../common/mod.rs"]
mod common;
mod installed;
mod socket;

mod etcd;
#[cfg(target_os = "linux")]
mod files;
mod libraries;
#[cfg(target_os = "linux")]
mod listings;
mod memcached;
mod redis;
#[cfg(target_os = "linux")]
mod sql;
#[cfg(target_os = "linux")]
mod transactions;
mod zookeeper;

use std::panic::catch_unwind;
use std::process::ExitCode;

use libtest_mimic::{Arguments, Trial};

/// Lists tests, which are ignored unless all of these programs are installed.
macro_rules! needing {
    ([$($program:ident),*]: $($test:path,)+) => {{
        let is_missing = [$(installed::$program().is_some()),*].contains(&false);
        vec![$(trial(stringify!($test), $test).with_ignored_flag(is_missing)),+]
    }};
}

/// The comparisons that get a second try, because the real server can fail by chance. A real difference comes again.
const TRIED_TWICE: [&str; 2] = [
    // ZooKeeper expires sessions in real time: a stall of 2 s ends one that the test needs.
    "sessions_live_as_long_as_zookeepers",
    // memcached's clock can skip a second. If it does so within an `mg`, the time left can wrap around below zero.
    "random_requests_are_answered_as_memcached_answers",
];

fn trial(name: &str, test: fn()) -> Trial {
    let has_second_try = TRIED_TWICE.iter().any(|twice| name.ends_with(twice));
    Trial::test(format!("fidelity::{name}"), move || {
        if !has_second_try || catch_unwind(test).is_err() {
            test();
        }
        Ok(())
    })
}

fn main() -> ExitCode {
    let tests = [
        needing! { [etcd]:
            etcd::random_requests_are_answered_as_etcd_answers,
            etcd::lasting::a_lease_that_nobody_keeps_alive_ends_by_itself_and_takes_its_keys,
            etcd::lasting::a_server_that_was_killed_comes_back_with_its_keys_and_leases_and_a_higher_term,
            etcd::lasting::a_restart_gives_every_lease_its_whole_time,
        },
        #[cfg(target_os = "linux")]
        needing! { []:
            files::random_calls_are_answered_as_linux_answers,
            files::a_lock_files_life_is_as_linux_has_it,
            files::paths_that_are_not_modelled_are_refused,
            files::a_process_that_ends_has_nothing_open,
        },
        needing! { [redis, python_with_libraries]:
            libraries::snippets_print_and_send_what_they_do_with_the_real_libraries,
        },
        #[cfg(target_os = "linux")]
        needing! { [postgres, redis, python_with_libraries]:
            listings::statements::the_sql_of_every_listing_runs_in_postgresql,
            listings::races::tcc_books_once_and_leaves_nothing_frozen,
            listings::races::a_confirm_that_looks_first_books_twice,
            listings::races::an_event_or_a_charge_that_comes_twice_is_booked_once,
            listings::races::a_check_back_with_a_marker_tells_the_truth_in_every_order,
            listings::races::a_marker_stops_waiting_for_a_transaction_that_stays_open,
            listings::races::a_paid_order_ships_once_whichever_events_tell_of_it,
            listings::races::a_job_is_credited_once_even_if_its_claim_runs_out,
            listings::stories::an_event_that_always_fails_is_set_aside_and_stops_no_other,
            listings::stories::a_busy_shop_spends_one_try_on_a_short_outage,
            listings::stories::a_second_payment_is_not_taken_for_a_repeated_event,
            listings::stories::only_the_expiry_of_the_current_payment_cancels_an_order,
            listings::stories::an_order_keeps_its_one_payment_and_a_second_is_refunded,
            listings::stories::reconciliation_reports_what_it_cannot_match,
            listings::stories::a_late_copy_of_a_refused_step_books_nothing,
            listings::wait::wait_confirms_a_lock_only_on_the_same_connection,
            listings::xa::only_a_job_that_skips_running_transactions_ends_every_transfer_whole,
            listings::xa::a_new_process_with_the_old_name_splits_no_transfer,
            listings::xa::the_job_waits_for_the_slow_commit_of_a_dead_process,
            listings::xa::two_databases_of_one_server_prepare_under_different_names,
            listings::xa::a_row_that_was_held_once_declines_no_later_transfer,
            listings::xa::two_busy_processes_book_exactly_what_they_answer,
        },
        needing! { [memcached]:
            memcached::random_requests_are_answered_as_memcached_answers,
            memcached::large_and_strange_requests_are_answered_as_memcached_answers,
        },
        needing! { []:
            redis::an_ordinary_client_finds_redis,
            redis::append_only::a_damaged_file_is_refused,
            redis::blocked::a_list_is_waited_for_at_the_model,
        },
        needing! { [redis]:
            redis::random_requests_are_answered_as_redis_answers,
            redis::corner_cases_are_answered_as_redis_answers,
            redis::scripts_are_answered_as_redis_answers,
            redis::raw_bytes_are_answered_as_redis_answers,
            redis::an_ordinary_client_is_answered_as_redis_answers,
            redis::append_only::the_append_only_file_is_what_redis_writes_and_reloads_as_redis_does,
            redis::append_only::redis_loads_what_the_model_writes,
            redis::append_only::a_file_that_a_crash_cut_off_loads_as_redis_loads_it,
            redis::blocked::who_waits_for_a_list_is_served_as_redis_serves,
            redis::blocked::a_list_is_waited_for_at_redis,
            redis::channels::a_lock_with_a_count_is_taken_and_announced_as_at_redis,
            redis::replicas::a_master_and_its_replica_answer_as_redis_does_until_and_after_a_failover,
            redis::replicas::requests_about_replication_are_refused_as_redis_refuses_them,
            redis::stream::a_replica_is_told_what_redis_tells_and_wait_counts_as_redis_counts,
        },
        needing! { [redis, redis_py]:
            redis::python_lock::the_lock_of_the_python_client_works_as_at_redis,
        },
        needing! { [redis_py]:
            redis::python_lock::the_lock_of_the_python_client_works_at_the_model,
        },
        #[cfg(target_os = "linux")]
        needing! { [postgres]:
            sql::interleaved_transactions_are_answered_as_postgresql_answers,
            sql::a_deadlock_ends_for_who_looks_first,
            sql::everybody_gets_the_first_row_that_nobody_has_locked,
            sql::a_connection_that_ends_lets_go,
            sql::prepared::a_promise_outlives_a_crash_as_in_postgresql,
            transactions::random_transactions_run_as_in_postgresql,
            transactions::pasted::pasted_statements_run_as_in_postgresql,
            transactions::schemas::dumped_schemas_run_as_in_postgresql,
            transactions::cures::unique_indexes_with_conditions_and_cases_are_as_in_postgresql,
            transactions::cures::table_locks_are_as_in_postgresql,
            transactions::printed::printed_answers_replay_in_postgresql,
            transactions::every_interleaving_of_the_recipes_runs_as_in_postgresql,
            transactions::routines::routines_run_as_in_postgresql,
            transactions::choices::a_random_order_takes_the_rows_that_postgresql_takes,
            transactions::choices::a_tie_may_give_any_row_that_postgresql_takes,
            transactions::names::names_keep_their_case_as_in_postgresql,
            transactions::choices::policies_are_passed_over_only_where_they_bind_nobody,
            transactions::slips::no_slip_that_postgresql_rejects_is_read,
            transactions::clock::times_and_modes_are_as_in_postgresql,
            transactions::typing::every_row_of_the_table_is_as_in_postgresql,
            transactions::typing::random_expressions_and_files_are_as_in_postgresql,
            transactions::verdicts::verdicts_agree_with_the_results_of_postgresql,
        },
        // Only `make fidelity` names a MySQL. Elsewhere these are not listed, so CI ignores nothing.
        #[cfg(target_os = "linux")]
        installed::mysql().map_or_else(Vec::new, |_| {
            needing! { []:
                transactions::random_transactions_run_as_in_mysql,
                transactions::pasted::pasted_statements_run_as_in_mysql,
                transactions::schemas::dumped_schemas_run_as_in_mysql,
                transactions::printed::printed_answers_replay_in_mysql,
                transactions::every_interleaving_of_the_recipes_runs_as_in_mysql,
                transactions::routines::routines_run_as_in_mysql,
                transactions::choices::a_random_order_takes_the_rows_that_mysql_takes,
                transactions::choices::a_tie_may_give_any_row_that_mysql_takes,
                transactions::clock::times_and_modes_are_as_in_mysql,
                transactions::typing::every_row_of_the_table_is_as_in_mysql,
                transactions::typing::random_expressions_and_files_are_as_in_mysql,
                transactions::mysql_session::counts_and_variables_are_as_in_mysql,
                transactions::collations::spellings_that_a_language_compares_otherwise_are_refused,
                transactions::collations::the_table_of_spellings_is_that_of_mysql,
                transactions::collations::texts_are_equal_as_in_mysql,
            }
        }),
        #[cfg(target_os = "linux")]
        needing! { [sqlite]:
            sql::one_connection_is_answered_as_sqlite_answers,
        },
        needing! { [zookeeper]:
            zookeeper::random_requests_are_answered_as_zookeeper_answers,
            zookeeper::conversations_are_answered_as_zookeeper_answers,
            zookeeper::sessions_live_as_long_as_zookeepers,
        },
    ];
    libtest_mimic::run(&Arguments::from_args(), tests.into_iter().flatten().collect()).exit_code()
}
