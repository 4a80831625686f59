; made from 1ec6231b2acb1684ccbaa0aa3e8aa753ecc07023105177dce06d9219f81740e2
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define i64 @list_inner_edges(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, ptr writeonly %8, i64 %9) nounwind {
  %11 = icmp sgt i64 %7, 0
  br i1 %11, label %29, label %65
12:
  %13 = phi i64 [ %30, %29 ], [ %27, %26 ]
  %14 = icmp eq i64 %35, %7
  br i1 %14, label %65, label %29
15:
  %16 = zext nneg i32 %63 to i64
  %17 = icmp slt i64 %54, 0
  %18 = select i1 %17, i64 %9, i64 0
  %19 = getelementptr i64, ptr %8, i64 %54
  %20 = getelementptr i64, ptr %19, i64 %18
  store i64 %56, ptr %20, align 8
  %21 = getelementptr i32, ptr %4, i64 %16
  %22 = load i32, ptr %21, align 4
  %23 = icmp eq i32 %22, %41
  %24 = zext i1 %23 to i64
  %25 = add nsw i64 %54, %24
  br label %26
26:
  %27 = phi i64 [ %25, %15 ], [ %54, %53 ]
  %28 = icmp samesign ugt i64 %55, 1
  br i1 %28, label %53, label %12
29:
  %30 = phi i64 [ %13, %12 ], [ 0, %10 ]
  %31 = phi i64 [ %35, %12 ], [ 0, %10 ]
  %32 = shl i64 %31, 2
  %33 = getelementptr i8, ptr %6, i64 %32
  %34 = load i32, ptr %33, align 4
  %35 = add nuw nsw i64 %31, 1
  %36 = sext i32 %34 to i64
  %37 = icmp slt i32 %34, 0
  %38 = select i1 %37, i64 %5, i64 0
  %39 = getelementptr i32, ptr %4, i64 %36
  %40 = getelementptr i32, ptr %39, i64 %38
  %41 = load i32, ptr %40, align 4
  %42 = select i1 %37, i64 %1, i64 0
  %43 = getelementptr i64, ptr %0, i64 %36
  %44 = getelementptr i64, ptr %43, i64 %42
  %45 = load i64, ptr %44, align 8
  %46 = icmp slt i32 %34, -1
  %47 = select i1 %46, i64 %1, i64 0
  %48 = getelementptr i8, ptr %43, i64 8
  %49 = getelementptr i64, ptr %48, i64 %47
  %50 = load i64, ptr %49, align 8
  %51 = sub i64 %50, %45
  %52 = icmp slt i64 %51, 1
  br i1 %52, label %12, label %53
53:
  %54 = phi i64 [ %27, %26 ], [ %30, %29 ]
  %55 = phi i64 [ %57, %26 ], [ %51, %29 ]
  %56 = phi i64 [ %58, %26 ], [ %45, %29 ]
  %57 = add nsw i64 %55, -1
  %58 = add i64 %56, 1
  %59 = icmp slt i64 %56, 0
  %60 = select i1 %59, i64 %3, i64 0
  %61 = getelementptr i32, ptr %2, i64 %56
  %62 = getelementptr i32, ptr %61, i64 %60
  %63 = load i32, ptr %62, align 4
  %64 = icmp sgt i32 %63, -1
  br i1 %64, label %15, label %26
65:
  %66 = phi i64 [ 0, %10 ], [ %13, %12 ]
  ret i64 %66
}
