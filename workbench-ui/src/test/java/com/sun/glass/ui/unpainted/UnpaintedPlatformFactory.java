package com.sun.glass.ui.unpainted;

import com.sun.glass.ui.Application;
import com.sun.glass.ui.Pixels;
import com.sun.glass.ui.View;
import com.sun.glass.ui.headless.HeadlessApplication;
import com.sun.glass.ui.headless.HeadlessPlatformFactory;
import com.sun.glass.ui.headless.HeadlessView;

/// A headless JavaFX platform that skips screen painting to speed up tests. Select it with
/// `-Dglass.platform=Unpainted`. Scene snapshots still work.
public final class UnpaintedPlatformFactory extends HeadlessPlatformFactory {

    @Override
    public Application createApplication() {
        return new UnpaintedApplication();
    }

    private static final class UnpaintedApplication extends HeadlessApplication {
        @Override
        public View createView() {
            return new UnpaintedView();
        }
    }

    /// A view that reports its full size for layout, but one pixel for painting.
    private static final class UnpaintedView extends HeadlessView {
        private boolean isChanging;

        @Override
        protected void notifyResize(int width, int height) {
            isChanging = true;
            super.notifyResize(width, height);
            isChanging = false;
        }

        @Override
        public int getWidth() {
            return isChanging ? super.getWidth() : 1;
        }

        @Override
        public int getHeight() {
            return isChanging ? super.getHeight() : 1;
        }

        @Override
        protected void _uploadPixels(long view, Pixels pixels) {
            // There is no screen to paint.
        }
    }
}
