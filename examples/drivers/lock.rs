// rustc examples/drivers/lock.rs && everystep conform examples/lock.steps --program -- ./lock
// With the argument `bug`, a client stays in the queue when it gets the lock. The driver needs no JSON library.
use std::collections::VecDeque;

#[derive(Default)]
struct Lock {
    holder: Option<u32>,
    queue: VecDeque<u32>,
}

impl Lock {
    fn acquire(&mut self, client: u32) {
        match self.holder {
            None => self.holder = Some(client),
            Some(_) => self.queue.push_back(client),
        }
    }

    fn release(&mut self, has_bug: bool) {
        self.holder = if has_bug { self.queue.front().copied() } else { self.queue.pop_front() };
    }
}

/// Returns the number or string after the first `"name":` of a request, or "" if there is none.
fn member<'a>(request: &'a str, name: &str) -> &'a str {
    let (_, rest) = request.split_once(&format!("\"{name}\":")).unwrap_or_default();
    rest.split([',', '}']).next().unwrap_or_default().trim_matches('"')
}

fn main() {
    let has_bug = std::env::args().any(|word| word == "bug");
    let mut lock = Lock::default();
    for line in std::io::stdin().lines() {
        let request = line.unwrap();
        match member(&request, "action") {
            "" => lock = Lock::default(), // Only `start` has no action.
            "Acquire" => lock.acquire(member(&request, "c").parse().unwrap()),
            "Release" => lock.release(has_bug),
            other => panic!("unknown step {}", other),
        }
        let id = member(&request, "id");
        let holder = lock.holder.map_or("null".to_string(), |client| client.to_string());
        // Rust flushes standard output at each line break.
        println!(r#"{{"id":{id},"state":{{"holder":{holder},"queue":{:?}}}}}"#, lock.queue);
    }
}
