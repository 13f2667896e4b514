// SPDX-License-Identifier: GPL-3.0-or-later
//! Flooding as a plug-in in Rust, without crates:  rustc --edition 2021 --crate-type cdylib -O shout.rs
//!
//! The structs repeat those of contract 26 (core/variant.h and protocol/protocol.h).
#![allow(non_upper_case_globals)]
use std::os::raw::{c_char, c_void};
use std::ptr::null;

/// The program owns nodes and messages; this plug-in only passes them on.
#[repr(C)]
pub struct Node([u8; 0]);
#[repr(C)]
pub struct Message([u8; 0]);

/// An optional pointer that this example does not use.
type Unused = *const c_void;

#[repr(C)]
struct Variant {
    name: *const c_char,
    summary: *const c_char,
    source_omits_note_params: [Unused; 4],
    config_size: usize,
    check_clear: [Unused; 2],
}

#[repr(C)]
pub struct Protocol {
    variant: Variant,
    state_size: usize,
    shared_size: usize,
    fixed_overlay: bool,
    work: Unused,
    once: bool,
    announcements: u32,
    detects_routed_paths_clustered_publishes: [bool; 5],
    counters_values_idle_copies_heap_prepare_release: [Unused; 7],
    start: Option<unsafe extern "C" fn(*mut Node)>,
    publish: unsafe extern "C" fn(*mut Node, *const Message),
    receive: unsafe extern "C" fn(*mut Node, u32, *const Message),
    timer: Option<unsafe extern "C" fn(*mut Node, u32)>,
    fetch_forward_up_down: [Unused; 4],
    stop: Option<unsafe extern "C" fn(*mut Node)>,
    value: Unused,
    one_thread_restores_repeats: [bool; 3],
    measures_at_end: [Unused; 2],
}

// The pointers in it lead only to constants.
unsafe impl Sync for Protocol {}

const NODE_NONE: u32 = u32::MAX;

extern "C" {
    fn node_send_neighbors(node: *mut Node, except: u32, message: *const Message);
    fn node_deliver(node: *mut Node, publication: *const Message) -> bool;
}

unsafe extern "C" fn publish(node: *mut Node, publication: *const Message) {
    node_send_neighbors(node, NODE_NONE, publication);
}

unsafe extern "C" fn receive(node: *mut Node, from: u32, message: *const Message) {
    if node_deliver(node, message) {
        node_send_neighbors(node, from, message);
    }
}

static SHOUT: Protocol = Protocol {
    variant: Variant {
        name: b"shout\0".as_ptr().cast(),
        summary: b"send each new publication to all neighbors, in Rust\0".as_ptr().cast(),
        source_omits_note_params: [null(); 4],
        config_size: 0,
        check_clear: [null(); 2],
    },
    state_size: 0,
    shared_size: 0,
    fixed_overlay: false,
    work: null(),
    once: false,
    announcements: 0,
    detects_routed_paths_clustered_publishes: [false; 5],
    counters_values_idle_copies_heap_prepare_release: [null(); 7],
    start: None,
    publish,
    receive,
    timer: None,
    fetch_forward_up_down: [null(); 4],
    stop: None,
    value: null(),
    one_thread_restores_repeats: [false; 3],
    measures_at_end: [null(); 2],
};

#[no_mangle]
pub static banyan_contract: u32 = 26;

#[no_mangle]
pub static banyan_protocols: [Option<&Protocol>; 2] = [Some(&SHOUT), None];
