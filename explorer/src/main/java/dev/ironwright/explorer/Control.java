package dev.ironwright.explorer;

import java.util.concurrent.locks.ReentrantLock;

/// Pauses, resumes and stops a running exploration from another thread.
public final class Control {

    private final ReentrantLock lock = new ReentrantLock();
    private final java.util.concurrent.locks.Condition stateChanged = lock.newCondition();
    private volatile boolean paused;
    private volatile boolean stopped;

    public void pause() {
        paused = true;
    }

    public void resume() {
        lock.lock();
        try {
            paused = false;
            stateChanged.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Requests that the search stop. Its verdict then covers only the states explored so far.
    public void stop() {
        stopped = true;
        resume();
    }

    public boolean paused() {
        return paused;
    }

    public boolean stopped() {
        return stopped;
    }

    /// Blocks while the search is paused. Returns false if it has been stopped.
    public boolean proceed() {
        if (paused) {
            waitForResume();
        }
        return !stopped;
    }

    private void waitForResume() {
        lock.lock();
        try {
            while (paused && !stopped) {
                stateChanged.awaitUninterruptibly();
            }
        } finally {
            lock.unlock();
        }
    }
}
