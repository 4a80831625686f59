; made from 8035bc0e14fc8dfe130b54ec029e6207cef96e9df53cafe26bceb6e1f018d536
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @truths(ptr readonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr writeonly %9, i64 %10, i64 %11) nounwind {
  %13 = icmp slt i64 %10, 1
  br i1 %13, label %97, label %14
14:
  %15 = getelementptr i8, ptr %0, i64 360
  %16 = getelementptr i8, ptr %0, i64 80
  %17 = icmp slt i64 %7, 1
  %18 = icmp slt i64 %8, 1
  %19 = shl i64 3, %3
  %20 = inttoptr i64 %2 to ptr
  br label %23
21:
  %22 = icmp eq i64 %25, %10
  br i1 %22, label %97, label %23
23:
  %24 = phi i64 [ 0, %14 ], [ %25, %21 ]
  %25 = add nuw nsw i64 %24, 1
  %26 = load i64, ptr %15, align 8
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = icmp eq i64 %28, 0
  br i1 %29, label %30, label %97
30:
  %31 = load i64, ptr %16, align 8
  %32 = load i64, ptr %0, align 8
  %33 = shl i64 %24, 3
  %34 = mul i64 %33, %32
  %35 = add nsw i64 %34, %31
  %36 = icmp sgt i64 %32, 3
  br i1 %36, label %37, label %48
37:
  %38 = phi i64 [ %45, %37 ], [ 0, %30 ]
  %39 = shl nsw i64 %38, 3
  %40 = add nsw i64 %39, %35
  %41 = add nsw i64 %39, %4
  %42 = inttoptr i64 %41 to ptr
  %43 = inttoptr i64 %40 to ptr
  %44 = load <4 x i64>, ptr %43, align 8
  store <4 x i64> %44, ptr %42, align 8
  %45 = add nuw nsw i64 %38, 4
  %46 = add nuw nsw i64 %38, 8
  %47 = icmp sgt i64 %46, %32
  br i1 %47, label %48, label %37
48:
  %49 = phi i64 [ 0, %30 ], [ %45, %37 ]
  %50 = and i64 %32, 2
  %51 = icmp eq i64 %50, 0
  br i1 %51, label %60, label %52
52:
  %53 = shl nsw i64 %49, 3
  %54 = add nsw i64 %53, %35
  %55 = add nsw i64 %53, %4
  %56 = inttoptr i64 %55 to ptr
  %57 = inttoptr i64 %54 to ptr
  %58 = load <2 x i64>, ptr %57, align 8
  store <2 x i64> %58, ptr %56, align 8
  %59 = add nsw i64 %49, 2
  br label %60
60:
  %61 = phi i64 [ %59, %52 ], [ %49, %48 ]
  %62 = and i64 %32, 1
  %63 = icmp eq i64 %62, 0
  br i1 %63, label %77, label %64
64:
  %65 = shl i64 %61, 3
  %66 = add i64 %65, %35
  %67 = inttoptr i64 %66 to ptr
  %68 = load i64, ptr %67, align 8
  %69 = add i64 %65, %4
  %70 = inttoptr i64 %69 to ptr
  store i64 %68, ptr %70, align 8
  br label %77
71:
  %72 = tail call i64 %20(i64 %4, i64 0, i64 %19)
  %73 = ashr i64 %72, %3
  %74 = getelementptr i8, ptr %80, i64 %82
  %75 = trunc i64 %73 to i8
  store i8 %75, ptr %74, align 1
  %76 = icmp eq i64 %7, %83
  br i1 %76, label %21, label %81
77:
  br i1 %17, label %21, label %78
78:
  %79 = mul i64 %24, %11
  %80 = getelementptr i8, ptr %9, i64 %79
  br label %81
81:
  %82 = phi i64 [ 0, %78 ], [ %83, %71 ]
  %83 = add nuw nsw i64 %82, 1
  br i1 %18, label %71, label %84
84:
  %85 = mul i64 %82, %8
  %86 = getelementptr i64, ptr %6, i64 %85
  br label %87
87:
  %88 = phi i64 [ 0, %84 ], [ %89, %87 ]
  %89 = add nuw nsw i64 %88, 1
  %90 = add nsw i64 %88, %5
  %91 = getelementptr i64, ptr %86, i64 %88
  %92 = load i64, ptr %91, align 8
  %93 = shl i64 %90, 3
  %94 = add i64 %93, %4
  %95 = inttoptr i64 %94 to ptr
  store i64 %92, ptr %95, align 8
  %96 = icmp eq i64 %8, %89
  br i1 %96, label %71, label %87
97:
  %98 = phi i64 [ %10, %12 ], [ %24, %23 ], [ %10, %21 ]
  ret i64 %98
}
define i64 @successors(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, i64 %4) nounwind {
  %6 = getelementptr i8, ptr %0, i64 80
  %7 = load i64, ptr %6, align 8
  %8 = load i64, ptr %0, align 8
  %9 = shl i64 %4, 3
  %10 = mul i64 %9, %8
  %11 = add nsw i64 %10, %7
  %12 = getelementptr i8, ptr %2, i64 8
  %13 = load i64, ptr %12, align 8
  %14 = icmp sgt i64 %8, 3
  br i1 %14, label %15, label %26
15:
  %16 = phi i64 [ %23, %15 ], [ 0, %5 ]
  %17 = shl nsw i64 %16, 3
  %18 = add nsw i64 %17, %11
  %19 = add nsw i64 %17, %13
  %20 = inttoptr i64 %19 to ptr
  %21 = inttoptr i64 %18 to ptr
  %22 = load <4 x i64>, ptr %21, align 8
  store <4 x i64> %22, ptr %20, align 8
  %23 = add nuw nsw i64 %16, 4
  %24 = add nuw nsw i64 %16, 8
  %25 = icmp sgt i64 %24, %8
  br i1 %25, label %26, label %15
26:
  %27 = phi i64 [ 0, %5 ], [ %23, %15 ]
  %28 = and i64 %8, 2
  %29 = icmp eq i64 %28, 0
  br i1 %29, label %38, label %30
30:
  %31 = shl nsw i64 %27, 3
  %32 = add nsw i64 %31, %11
  %33 = add nsw i64 %31, %13
  %34 = inttoptr i64 %33 to ptr
  %35 = inttoptr i64 %32 to ptr
  %36 = load <2 x i64>, ptr %35, align 8
  store <2 x i64> %36, ptr %34, align 8
  %37 = add nsw i64 %27, 2
  br label %38
38:
  %39 = phi i64 [ %37, %30 ], [ %27, %26 ]
  %40 = and i64 %8, 1
  %41 = icmp eq i64 %40, 0
  br i1 %41, label %49, label %42
42:
  %43 = shl i64 %39, 3
  %44 = add i64 %43, %11
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = add i64 %43, %13
  %48 = inttoptr i64 %47 to ptr
  store i64 %46, ptr %48, align 8
  br label %49
49:
  %50 = getelementptr i8, ptr %2, i64 40
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %51, 8
  %53 = inttoptr i64 %52 to ptr
  store i64 0, ptr %53, align 8
  %54 = load i64, ptr %2, align 8
  %55 = load i64, ptr %12, align 8
  %56 = getelementptr i8, ptr %2, i64 16
  %57 = load i64, ptr %56, align 8
  %58 = getelementptr i8, ptr %2, i64 24
  %59 = load i64, ptr %58, align 8
  %60 = getelementptr i8, ptr %2, i64 32
  %61 = load i64, ptr %60, align 8
  %62 = load i64, ptr %50, align 8
  %63 = inttoptr i64 %54 to ptr
  %64 = tail call i64 %63(i64 %55, i64 %57, i64 %59, i64 %61, i64 %62)
  ret i64 %64
}
define i64 @enter(ptr readonly %0, i64 returned %1, i64 %2, ptr %3, i64 %4, i64 %5, ptr %6, i64 %7) nounwind {
  %9 = icmp slt i64 %1, 1
  br i1 %9, label %72, label %10
10:
  %11 = icmp slt i64 %2, 1
  %12 = icmp slt i64 %5, 1
  %13 = add nsw i64 %7, -1
  br label %57
14:
  br i1 %12, label %34, label %15
15:
  %16 = mul i64 %58, %5
  %17 = getelementptr i64, ptr %3, i64 %16
  br label %18
18:
  %19 = phi i64 [ 0, %15 ], [ %27, %18 ]
  %20 = phi i64 [ 0, %15 ], [ %21, %18 ]
  %21 = add nuw nsw i64 %20, 1
  %22 = getelementptr i64, ptr %17, i64 %20
  %23 = load i64, ptr %22, align 8
  %24 = xor i64 %23, %19
  %25 = mul i64 %24, -7046029254386353131
  %26 = lshr i64 %25, 29
  %27 = xor i64 %26, %25
  %28 = icmp eq i64 %21, %5
  br i1 %28, label %29, label %18
29:
  %30 = and i64 %27, %13
  %31 = freeze i64 %30
  %32 = icmp slt i64 %31, 0
  %33 = select i1 %32, i64 %7, i64 0
  br label %34
34:
  %35 = phi i64 [ 0, %14 ], [ %31, %29 ]
  %36 = phi i64 [ 0, %14 ], [ %33, %29 ]
  %37 = getelementptr i64, ptr %6, i64 %35
  %38 = getelementptr i64, ptr %37, i64 %36
  %39 = load i64, ptr %38, align 8
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %51, label %41
41:
  %42 = phi i64 [ %44, %41 ], [ %35, %34 ]
  %43 = add nsw i64 %42, 1
  %44 = and i64 %43, %13
  %45 = icmp slt i64 %44, 0
  %46 = select i1 %45, i64 %7, i64 0
  %47 = getelementptr i64, ptr %6, i64 %44
  %48 = getelementptr i64, ptr %47, i64 %46
  %49 = load i64, ptr %48, align 8
  %50 = icmp eq i64 %49, 0
  br i1 %50, label %51, label %41
51:
  %52 = phi i64 [ %36, %34 ], [ %46, %41 ]
  %53 = phi i64 [ %35, %34 ], [ %44, %41 ]
  %54 = getelementptr i64, ptr %6, i64 %53
  %55 = getelementptr i64, ptr %54, i64 %52
  store i64 %59, ptr %55, align 8
  %56 = icmp eq i64 %59, %1
  br i1 %56, label %72, label %57
57:
  %58 = phi i64 [ 0, %10 ], [ %59, %51 ]
  %59 = add nuw nsw i64 %58, 1
  br i1 %11, label %14, label %60
60:
  %61 = mul i64 %58, %2
  %62 = getelementptr i64, ptr %0, i64 %61
  %63 = mul i64 %58, %5
  %64 = getelementptr i64, ptr %3, i64 %63
  br label %65
65:
  %66 = phi i64 [ 0, %60 ], [ %67, %65 ]
  %67 = add nuw nsw i64 %66, 1
  %68 = getelementptr i64, ptr %62, i64 %66
  %69 = load i64, ptr %68, align 8
  %70 = getelementptr i64, ptr %64, i64 %66
  store i64 %69, ptr %70, align 8
  %71 = icmp eq i64 %2, %67
  br i1 %71, label %14, label %65
72:
  ret i64 %1
}
define i64 @merge(i64 %0, ptr %1, i64 %2, i64 %3, ptr %4, i64 %5, i64 %6, ptr writeonly %7, i64 %8) nounwind {
  %10 = icmp slt i64 %8, 1
  br i1 %10, label %120, label %11
11:
  %12 = shl nsw i64 %3, 3
  %13 = icmp slt i64 %3, 1
  %14 = add nsw i64 %5, -1
  br label %15
15:
  %16 = phi i64 [ %6, %11 ], [ %118, %111 ]
  %17 = phi i64 [ 0, %11 ], [ %18, %111 ]
  %18 = add nuw nsw i64 %17, 1
  %19 = mul nsw i64 %12, %17
  %20 = add nsw i64 %19, %0
  br i1 %13, label %26, label %76
21:
  %22 = and i64 %87, %14
  %23 = freeze i64 %22
  %24 = icmp slt i64 %23, 0
  %25 = select i1 %24, i64 %5, i64 0
  br label %26
26:
  %27 = phi i64 [ 0, %15 ], [ %23, %21 ]
  %28 = phi i64 [ 0, %15 ], [ %25, %21 ]
  %29 = getelementptr i64, ptr %4, i64 %27
  %30 = getelementptr i64, ptr %29, i64 %28
  %31 = load i64, ptr %30, align 8
  %32 = icmp eq i64 %31, 0
  br i1 %32, label %57, label %33
33:
  %34 = phi i64 [ %50, %48 ], [ %27, %26 ]
  %35 = icmp slt i64 %34, 0
  %36 = select i1 %35, i64 %5, i64 0
  %37 = getelementptr i64, ptr %4, i64 %34
  %38 = getelementptr i64, ptr %37, i64 %36
  %39 = load i64, ptr %38, align 8
  %40 = add nsw i64 %39, -1
  br i1 %13, label %111, label %41
41:
  %42 = icmp sgt i64 %39, 0
  %43 = select i1 %42, i64 0, i64 %2
  %44 = add i64 %43, %40
  %45 = mul i64 %44, %3
  %46 = getelementptr i64, ptr %1, i64 %45
  br label %89
47:
  br i1 %100, label %111, label %48
48:
  %49 = add nsw i64 %34, 1
  %50 = and i64 %49, %14
  %51 = icmp slt i64 %50, 0
  %52 = select i1 %51, i64 %5, i64 0
  %53 = getelementptr i64, ptr %4, i64 %50
  %54 = getelementptr i64, ptr %53, i64 %52
  %55 = load i64, ptr %54, align 8
  %56 = icmp eq i64 %55, 0
  br i1 %56, label %59, label %33
57:
  %58 = icmp eq i64 %16, %2
  br i1 %58, label %111, label %61
59:
  %60 = icmp eq i64 %16, %2
  br i1 %60, label %111, label %62
61:
  br i1 %13, label %69, label %62
62:
  %63 = phi i64 [ %27, %61 ], [ %50, %59 ]
  %64 = icmp slt i64 %16, 0
  %65 = select i1 %64, i64 %2, i64 0
  %66 = add i64 %65, %16
  %67 = mul i64 %66, %3
  %68 = getelementptr i64, ptr %1, i64 %67
  br label %102
69:
  %70 = phi i64 [ %27, %61 ], [ %63, %102 ]
  %71 = add nsw i64 %16, 1
  %72 = icmp slt i64 %70, 0
  %73 = select i1 %72, i64 %5, i64 0
  %74 = getelementptr i64, ptr %4, i64 %70
  %75 = getelementptr i64, ptr %74, i64 %73
  store i64 %71, ptr %75, align 8
  br label %111
76:
  %77 = phi i64 [ %87, %76 ], [ 0, %15 ]
  %78 = phi i64 [ %79, %76 ], [ 0, %15 ]
  %79 = add nuw nsw i64 %78, 1
  %80 = shl i64 %78, 3
  %81 = add i64 %80, %20
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = xor i64 %83, %77
  %85 = mul i64 %84, -7046029254386353131
  %86 = lshr i64 %85, 29
  %87 = xor i64 %86, %85
  %88 = icmp eq i64 %3, %79
  br i1 %88, label %21, label %76
89:
  %90 = phi i1 [ true, %41 ], [ %100, %89 ]
  %91 = phi i64 [ 0, %41 ], [ %92, %89 ]
  %92 = add nuw nsw i64 %91, 1
  %93 = getelementptr i64, ptr %46, i64 %91
  %94 = load i64, ptr %93, align 8
  %95 = shl i64 %91, 3
  %96 = add i64 %95, %20
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = icmp eq i64 %94, %98
  %100 = and i1 %90, %99
  %101 = icmp eq i64 %3, %92
  br i1 %101, label %47, label %89
102:
  %103 = phi i64 [ 0, %62 ], [ %104, %102 ]
  %104 = add nuw nsw i64 %103, 1
  %105 = shl i64 %103, 3
  %106 = add i64 %105, %20
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = getelementptr i64, ptr %68, i64 %103
  store i64 %108, ptr %109, align 8
  %110 = icmp eq i64 %3, %104
  br i1 %110, label %69, label %102
111:
  %112 = phi i64 [ %16, %69 ], [ -1, %59 ], [ -1, %57 ], [ %40, %33 ], [ %40, %47 ]
  %113 = getelementptr i32, ptr %7, i64 %17
  %114 = trunc i64 %112 to i32
  store i32 %114, ptr %113, align 4
  %115 = shl i64 %112, 32
  %116 = ashr exact i64 %115, 32
  %117 = add nsw i64 %116, 1
  %118 = tail call i64 @llvm.smax.i64(i64 %117, i64 %16)
  %119 = icmp eq i64 %18, %8
  br i1 %119, label %120, label %15
120:
  %121 = phi i64 [ %6, %9 ], [ %118, %111 ]
  ret i64 %121
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @survey(ptr readonly %0, i64 %1, i64 %2, ptr readonly %3, i64 %4, ptr readonly %5, i64 %6, i64 %7, ptr %8, i64 %9, ptr %10, i64 %11, ptr %12, i64 %13, ptr writeonly %14, i64 %15, ptr %16, i64 %17, i64 %18, ptr %19, i64 %20, ptr %21, i64 %22, i64 %23, ptr %24, i64 %25, ptr %26, i64 %27) nounwind {
  %29 = icmp slt i64 %7, 0
  %30 = select i1 %29, i64 %1, i64 0
  %31 = add i64 %30, %7
  %32 = mul i64 %31, %2
  %33 = getelementptr i64, ptr %0, i64 %32
  %34 = select i1 %29, i64 %4, i64 0
  %35 = getelementptr i64, ptr %3, i64 %7
  %36 = getelementptr i64, ptr %35, i64 %34
  %37 = load i64, ptr %36, align 8
  %38 = load i64, ptr %33, align 8
  %39 = getelementptr i8, ptr %5, i64 48
  %40 = load i64, ptr %39, align 8
  %41 = shl nsw i64 %40, 3
  %42 = getelementptr i8, ptr %33, i64 32
  %43 = load i64, ptr %42, align 8
  %44 = icmp eq i64 %43, 0
  %45 = load i64, ptr %26, align 8
  %46 = icmp slt i64 %7, -1
  %47 = select i1 %46, i64 %4, i64 0
  %48 = getelementptr i8, ptr %35, i64 8
  %49 = getelementptr i64, ptr %48, i64 %47
  %50 = load i64, ptr %49, align 8
  %51 = icmp slt i64 %45, %50
  br i1 %51, label %52, label %935
52:
  %53 = getelementptr i8, ptr %33, i64 360
  %54 = getelementptr i8, ptr %33, i64 80
  %55 = getelementptr i8, ptr %5, i64 8
  %56 = getelementptr i8, ptr %5, i64 40
  %57 = getelementptr i8, ptr %5, i64 16
  %58 = getelementptr i8, ptr %5, i64 24
  %59 = getelementptr i8, ptr %5, i64 32
  %60 = icmp eq i64 %40, 0
  %61 = icmp sgt i64 %40, 0
  %62 = icmp sgt i64 %38, 3
  %63 = and i64 %38, 2
  %64 = icmp eq i64 %63, 0
  %65 = and i64 %38, 1
  %66 = icmp eq i64 %65, 0
  %67 = shl nsw i64 %38, 3
  %68 = add i64 %67, -32
  %69 = icmp eq i64 %38, 4
  %70 = getelementptr i8, ptr %5, i64 56
  %71 = getelementptr i8, ptr %5, i64 64
  %72 = getelementptr i8, ptr %5, i64 72
  %73 = getelementptr i8, ptr %26, i64 8
  %74 = add nsw i64 %20, -1
  %75 = getelementptr i8, ptr %5, i64 104
  %76 = getelementptr i8, ptr %5, i64 112
  %77 = getelementptr i8, ptr %5, i64 88
  %78 = getelementptr i8, ptr %5, i64 96
  %79 = getelementptr i8, ptr %33, i64 40
  %80 = getelementptr i8, ptr %26, i64 16
  %81 = icmp slt i64 %23, 1
  %82 = add nsw i64 %25, -1
  %83 = add nsw i64 %38, -1
  %84 = icmp slt i64 %38, 2
  %85 = and i64 %83, -9223372036854775807
  %86 = icmp eq i64 %85, 1
  %87 = lshr i64 %83, 1
  %88 = zext i1 %86 to i64
  %89 = add nuw nsw i64 %87, %88
  %90 = shl i64 %83, 3
  %91 = getelementptr i8, ptr %5, i64 80
  %92 = icmp eq i64 %89, 0
  %93 = select i1 %84, i1 true, i1 %92
  br label %94
94:
  %95 = phi i64 [ %722, %932 ], [ %45, %52 ]
  %96 = icmp slt i64 %95, 0
  %97 = select i1 %96, i64 %9, i64 0
  %98 = getelementptr i64, ptr %8, i64 %95
  %99 = getelementptr i64, ptr %98, i64 %97
  %100 = load i64, ptr %99, align 8
  store i64 %95, ptr %26, align 8
  %101 = load i64, ptr %49, align 8
  %102 = icmp slt i64 %95, %101
  br i1 %102, label %103, label %721
103:
  %104 = phi i64 [ %712, %705 ], [ %95, %94 ]
  %105 = phi i64 [ %706, %705 ], [ %100, %94 ]
  %106 = phi i64 [ %182, %705 ], [ 0, %94 ]
  %107 = load i64, ptr %53, align 8
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = icmp eq i64 %109, 0
  br i1 %110, label %111, label %963
111:
  %112 = sub nsw i64 %104, %37
  %113 = load i64, ptr %54, align 8
  %114 = load i64, ptr %33, align 8
  %115 = shl i64 %112, 3
  %116 = mul i64 %115, %114
  %117 = add nsw i64 %116, %113
  %118 = load i64, ptr %55, align 8
  %119 = icmp sgt i64 %114, 3
  br i1 %119, label %120, label %131
120:
  %121 = phi i64 [ %128, %120 ], [ 0, %111 ]
  %122 = shl nsw i64 %121, 3
  %123 = add nsw i64 %122, %117
  %124 = add nsw i64 %122, %118
  %125 = inttoptr i64 %124 to ptr
  %126 = inttoptr i64 %123 to ptr
  %127 = load <4 x i64>, ptr %126, align 8
  store <4 x i64> %127, ptr %125, align 8
  %128 = add nuw nsw i64 %121, 4
  %129 = add nuw nsw i64 %121, 8
  %130 = icmp sgt i64 %129, %114
  br i1 %130, label %131, label %120
131:
  %132 = phi i64 [ 0, %111 ], [ %128, %120 ]
  %133 = and i64 %114, 2
  %134 = icmp eq i64 %133, 0
  br i1 %134, label %143, label %135
135:
  %136 = shl nsw i64 %132, 3
  %137 = add nsw i64 %136, %117
  %138 = add nsw i64 %136, %118
  %139 = inttoptr i64 %138 to ptr
  %140 = inttoptr i64 %137 to ptr
  %141 = load <2 x i64>, ptr %140, align 8
  store <2 x i64> %141, ptr %139, align 8
  %142 = add nsw i64 %132, 2
  br label %143
143:
  %144 = phi i64 [ %142, %135 ], [ %132, %131 ]
  %145 = and i64 %114, 1
  %146 = icmp eq i64 %145, 0
  br i1 %146, label %154, label %147
147:
  %148 = shl i64 %144, 3
  %149 = add i64 %148, %117
  %150 = inttoptr i64 %149 to ptr
  %151 = load i64, ptr %150, align 8
  %152 = add i64 %148, %118
  %153 = inttoptr i64 %152 to ptr
  store i64 %151, ptr %153, align 8
  br label %154
154:
  %155 = load i64, ptr %56, align 8
  %156 = add i64 %155, 8
  %157 = inttoptr i64 %156 to ptr
  store i64 0, ptr %157, align 8
  %158 = load i64, ptr %5, align 8
  %159 = load i64, ptr %55, align 8
  %160 = load i64, ptr %57, align 8
  %161 = load i64, ptr %39, align 8
  %162 = shl i64 %106, 3
  %163 = mul i64 %162, %161
  %164 = add nsw i64 %163, %160
  %165 = load i64, ptr %58, align 8
  %166 = sub nsw i64 %165, %106
  %167 = load i64, ptr %59, align 8
  %168 = load i64, ptr %56, align 8
  %169 = inttoptr i64 %158 to ptr
  %170 = tail call i64 %169(i64 %159, i64 %164, i64 %166, i64 %167, i64 %168)
  %171 = load i64, ptr %58, align 8
  %172 = sub nsw i64 %171, %106
  %173 = icmp sgt i64 %170, %172
  br i1 %173, label %174, label %178
174:
  %175 = icmp eq i64 %106, 0
  br i1 %175, label %176, label %721
176:
  %177 = getelementptr i8, ptr %26, i64 24
  store i64 %170, ptr %177, align 8
  br label %963
178:
  %179 = load i64, ptr %57, align 8
  %180 = mul nsw i64 %106, %41
  %181 = add nsw i64 %179, %180
  %182 = add nsw i64 %170, %106
  %183 = mul i64 %170, %41
  %184 = icmp sgt i64 %183, 0
  br i1 %60, label %963, label %941
185:
  %186 = add i64 %955, %68
  %187 = add i64 %959, %68
  %188 = inttoptr i64 %186 to ptr
  %189 = load <4 x i64>, ptr %188, align 8
  %190 = inttoptr i64 %187 to ptr
  %191 = load <4 x i64>, ptr %190, align 8
  %192 = icmp ne <4 x i64> %189, %191
  %193 = bitcast <4 x i1> %192 to i4
  %194 = zext i4 %193 to i64
  br i1 %69, label %960, label %195
195:
  %196 = phi i64 [ %208, %195 ], [ %194, %185 ]
  %197 = phi i64 [ %209, %195 ], [ 0, %185 ]
  %198 = shl nsw i64 %197, 3
  %199 = add nsw i64 %198, %955
  %200 = add nsw i64 %198, %959
  %201 = inttoptr i64 %199 to ptr
  %202 = load <4 x i64>, ptr %201, align 8
  %203 = inttoptr i64 %200 to ptr
  %204 = load <4 x i64>, ptr %203, align 8
  %205 = icmp ne <4 x i64> %202, %204
  %206 = bitcast <4 x i1> %205 to i4
  %207 = zext i4 %206 to i64
  %208 = or i64 %196, %207
  %209 = add nuw nsw i64 %197, 4
  %210 = add nuw nsw i64 %197, 8
  %211 = icmp slt i64 %210, %38
  br i1 %211, label %195, label %960
212:
  br i1 %64, label %221, label %213
213:
  %214 = inttoptr i64 %955 to ptr
  %215 = load <2 x i64>, ptr %214, align 8
  %216 = inttoptr i64 %959 to ptr
  %217 = load <2 x i64>, ptr %216, align 8
  %218 = icmp ne <2 x i64> %215, %217
  %219 = bitcast <2 x i1> %218 to i2
  %220 = zext i2 %219 to i64
  br label %221
221:
  %222 = phi i64 [ %220, %213 ], [ 0, %212 ]
  %223 = phi i64 [ 16, %213 ], [ 0, %212 ]
  br i1 %66, label %960, label %224
224:
  %225 = add i64 %223, %955
  %226 = inttoptr i64 %225 to ptr
  %227 = load i64, ptr %226, align 8
  %228 = add i64 %223, %959
  %229 = inttoptr i64 %228 to ptr
  %230 = load i64, ptr %229, align 8
  %231 = icmp ne i64 %227, %230
  %232 = zext i1 %231 to i64
  %233 = or i64 %222, %232
  br label %960
234:
  %235 = load i64, ptr %70, align 8
  %236 = shl i64 %235, 3
  %237 = add i64 %236, %955
  %238 = inttoptr i64 %237 to ptr
  %239 = load i64, ptr %238, align 8
  %240 = icmp eq i64 %239, 0
  br i1 %240, label %346, label %241
241:
  %242 = load i64, ptr %71, align 8
  %243 = load i64, ptr %72, align 8
  %244 = load i64, ptr %73, align 8
  %245 = icmp slt i64 %243, 1
  br i1 %245, label %251, label %301
246:
  %247 = and i64 %313, %74
  %248 = freeze i64 %247
  %249 = icmp slt i64 %248, 0
  %250 = select i1 %249, i64 %20, i64 0
  br label %251
251:
  %252 = phi i64 [ 0, %241 ], [ %248, %246 ]
  %253 = phi i64 [ 0, %241 ], [ %250, %246 ]
  %254 = getelementptr i64, ptr %19, i64 %252
  %255 = getelementptr i64, ptr %254, i64 %253
  %256 = load i64, ptr %255, align 8
  %257 = icmp eq i64 %256, 0
  br i1 %257, label %282, label %258
258:
  %259 = phi i64 [ %275, %273 ], [ %252, %251 ]
  %260 = icmp slt i64 %259, 0
  %261 = select i1 %260, i64 %20, i64 0
  %262 = getelementptr i64, ptr %19, i64 %259
  %263 = getelementptr i64, ptr %262, i64 %261
  %264 = load i64, ptr %263, align 8
  %265 = add nsw i64 %264, -1
  br i1 %245, label %339, label %266
266:
  %267 = icmp sgt i64 %264, 0
  %268 = select i1 %267, i64 0, i64 %17
  %269 = add i64 %268, %265
  %270 = mul i64 %269, %18
  %271 = getelementptr i64, ptr %16, i64 %270
  br label %315
272:
  br i1 %327, label %339, label %273
273:
  %274 = add nsw i64 %259, 1
  %275 = and i64 %274, %74
  %276 = icmp slt i64 %275, 0
  %277 = select i1 %276, i64 %20, i64 0
  %278 = getelementptr i64, ptr %19, i64 %275
  %279 = getelementptr i64, ptr %278, i64 %277
  %280 = load i64, ptr %279, align 8
  %281 = icmp eq i64 %280, 0
  br i1 %281, label %284, label %258
282:
  %283 = icmp eq i64 %244, %17
  br i1 %283, label %963, label %286
284:
  %285 = icmp eq i64 %244, %17
  br i1 %285, label %963, label %287
286:
  br i1 %245, label %294, label %287
287:
  %288 = phi i64 [ %252, %286 ], [ %275, %284 ]
  %289 = icmp slt i64 %244, 0
  %290 = select i1 %289, i64 %17, i64 0
  %291 = add i64 %290, %244
  %292 = mul i64 %291, %18
  %293 = getelementptr i64, ptr %16, i64 %292
  br label %329
294:
  %295 = phi i64 [ %252, %286 ], [ %288, %329 ]
  %296 = add nsw i64 %244, 1
  %297 = icmp slt i64 %295, 0
  %298 = select i1 %297, i64 %20, i64 0
  %299 = getelementptr i64, ptr %19, i64 %295
  %300 = getelementptr i64, ptr %299, i64 %298
  store i64 %296, ptr %300, align 8
  br label %339
301:
  %302 = phi i64 [ %313, %301 ], [ 0, %241 ]
  %303 = phi i64 [ %304, %301 ], [ 0, %241 ]
  %304 = add nuw nsw i64 %303, 1
  %305 = add i64 %303, %242
  %306 = shl i64 %305, 3
  %307 = add i64 %306, %955
  %308 = inttoptr i64 %307 to ptr
  %309 = load i64, ptr %308, align 8
  %310 = xor i64 %309, %302
  %311 = mul i64 %310, -7046029254386353131
  %312 = lshr i64 %311, 29
  %313 = xor i64 %312, %311
  %314 = icmp eq i64 %243, %304
  br i1 %314, label %246, label %301
315:
  %316 = phi i1 [ true, %266 ], [ %327, %315 ]
  %317 = phi i64 [ 0, %266 ], [ %318, %315 ]
  %318 = add nuw nsw i64 %317, 1
  %319 = getelementptr i64, ptr %271, i64 %317
  %320 = load i64, ptr %319, align 8
  %321 = add i64 %317, %242
  %322 = shl i64 %321, 3
  %323 = add i64 %322, %955
  %324 = inttoptr i64 %323 to ptr
  %325 = load i64, ptr %324, align 8
  %326 = icmp eq i64 %320, %325
  %327 = and i1 %316, %326
  %328 = icmp eq i64 %243, %318
  br i1 %328, label %272, label %315
329:
  %330 = phi i64 [ 0, %287 ], [ %331, %329 ]
  %331 = add nuw nsw i64 %330, 1
  %332 = add i64 %330, %242
  %333 = shl i64 %332, 3
  %334 = add i64 %333, %955
  %335 = inttoptr i64 %334 to ptr
  %336 = load i64, ptr %335, align 8
  %337 = getelementptr i64, ptr %293, i64 %330
  store i64 %336, ptr %337, align 8
  %338 = icmp eq i64 %243, %331
  br i1 %338, label %294, label %329
339:
  %340 = phi i64 [ %244, %294 ], [ %265, %258 ], [ %265, %272 ]
  %341 = icmp slt i64 %340, 0
  br i1 %341, label %963, label %342
342:
  %343 = load i64, ptr %73, align 8
  %344 = add nuw nsw i64 %340, 1
  %345 = tail call i64 @llvm.smax.i64(i64 %344, i64 %343)
  store i64 %345, ptr %73, align 8
  br label %346
346:
  %347 = phi i1 [ false, %342 ], [ %953, %234 ]
  br i1 %44, label %633, label %348
348:
  %349 = sub nsw i64 %954, %100
  %350 = load i64, ptr %33, align 8
  %351 = load i64, ptr %75, align 8
  %352 = add nsw i64 %350, -1
  %353 = icmp slt i64 %350, 2
  br i1 %353, label %354, label %387
354:
  %355 = phi i64 [ -7046029254386353131, %387 ], [ -7046029254386353131, %348 ], [ %416, %396 ]
  %356 = and i64 %350, 1
  %357 = icmp eq i64 %356, 0
  br i1 %357, label %364, label %358
358:
  %359 = shl i64 %352, 3
  %360 = add i64 %359, %955
  %361 = inttoptr i64 %360 to ptr
  %362 = load i64, ptr %361, align 8
  %363 = xor i64 %362, %355
  br label %364
364:
  %365 = phi i64 [ %363, %358 ], [ %355, %354 ]
  %366 = lshr i64 %365, 32
  %367 = xor i64 %366, %365
  %368 = mul i64 %367, -2960836687051489901
  %369 = lshr i64 %368, 32
  %370 = xor i64 %369, %368
  %371 = mul i64 %370, -2960836687051489901
  %372 = lshr i64 %371, 32
  %373 = xor i64 %372, %371
  %374 = or i64 %373, 4294967296
  %375 = load i64, ptr %76, align 8
  %376 = and i64 %374, %375
  %377 = shl i64 %350, 3
  %378 = add i64 %377, 8
  %379 = mul i64 %376, %378
  %380 = add nsw i64 %379, %351
  %381 = add i64 %380, %377
  %382 = inttoptr i64 %381 to ptr
  %383 = load i64, ptr %382, align 8
  %384 = icmp slt i64 %383, 1
  %385 = icmp sgt i64 %383, %954
  %386 = select i1 %384, i1 true, i1 %385
  br i1 %386, label %479, label %418
387:
  %388 = and i64 %352, -9223372036854775807
  %389 = icmp eq i64 %388, 1
  %390 = lshr i64 %352, 1
  %391 = zext i1 %389 to i64
  %392 = add nuw nsw i64 %390, %391
  %393 = icmp eq i64 %392, 0
  br i1 %393, label %354, label %394
394:
  %395 = add i64 %955, 8
  br label %396
396:
  %397 = phi i64 [ -7046029254386353131, %394 ], [ %416, %396 ]
  %398 = phi i64 [ 0, %394 ], [ %401, %396 ]
  %399 = phi i64 [ %392, %394 ], [ %400, %396 ]
  %400 = add nsw i64 %399, -1
  %401 = add nuw i64 %398, 2
  %402 = shl i64 %398, 3
  %403 = add i64 %402, %955
  %404 = inttoptr i64 %403 to ptr
  %405 = load i64, ptr %404, align 8
  %406 = xor i64 %405, -2960836687051489901
  %407 = add i64 %395, %402
  %408 = inttoptr i64 %407 to ptr
  %409 = load i64, ptr %408, align 8
  %410 = xor i64 %409, %397
  %411 = zext i64 %406 to i128
  %412 = zext i64 %410 to i128
  %413 = mul nuw i128 %412, %411
  %414 = lshr i128 %413, 64
  %415 = xor i128 %414, %413
  %416 = trunc i128 %415 to i64
  %417 = icmp samesign ugt i64 %399, 1
  br i1 %417, label %396, label %354
418:
  %419 = icmp sgt i64 %350, 3
  br i1 %419, label %420, label %449
420:
  %421 = add i64 %955, -32
  %422 = add i64 %421, %377
  %423 = add nsw i64 %381, -32
  %424 = inttoptr i64 %422 to ptr
  %425 = load <4 x i64>, ptr %424, align 8
  %426 = inttoptr i64 %423 to ptr
  %427 = load <4 x i64>, ptr %426, align 8
  %428 = icmp ne <4 x i64> %425, %427
  %429 = bitcast <4 x i1> %428 to i4
  %430 = zext i4 %429 to i64
  %431 = icmp eq i64 %350, 4
  br i1 %431, label %595, label %432
432:
  %433 = phi i64 [ %445, %432 ], [ %430, %420 ]
  %434 = phi i64 [ %446, %432 ], [ 0, %420 ]
  %435 = shl nsw i64 %434, 3
  %436 = add nsw i64 %435, %955
  %437 = add nsw i64 %435, %380
  %438 = inttoptr i64 %436 to ptr
  %439 = load <4 x i64>, ptr %438, align 8
  %440 = inttoptr i64 %437 to ptr
  %441 = load <4 x i64>, ptr %440, align 8
  %442 = icmp ne <4 x i64> %439, %441
  %443 = bitcast <4 x i1> %442 to i4
  %444 = zext i4 %443 to i64
  %445 = or i64 %433, %444
  %446 = add nuw nsw i64 %434, 4
  %447 = add nuw nsw i64 %434, 8
  %448 = icmp slt i64 %447, %350
  br i1 %448, label %432, label %595
449:
  %450 = and i64 %350, 2
  %451 = icmp eq i64 %450, 0
  br i1 %451, label %460, label %452
452:
  %453 = inttoptr i64 %955 to ptr
  %454 = load <2 x i64>, ptr %453, align 8
  %455 = inttoptr i64 %380 to ptr
  %456 = load <2 x i64>, ptr %455, align 8
  %457 = icmp ne <2 x i64> %454, %456
  %458 = bitcast <2 x i1> %457 to i2
  %459 = zext i2 %458 to i64
  br label %460
460:
  %461 = phi i64 [ %459, %452 ], [ 0, %449 ]
  %462 = phi i64 [ 16, %452 ], [ 0, %449 ]
  br i1 %357, label %595, label %463
463:
  %464 = add i64 %462, %955
  %465 = inttoptr i64 %464 to ptr
  %466 = load i64, ptr %465, align 8
  %467 = add i64 %462, %380
  %468 = inttoptr i64 %467 to ptr
  %469 = load i64, ptr %468, align 8
  %470 = icmp ne i64 %466, %469
  %471 = zext i1 %470 to i64
  %472 = or i64 %461, %471
  br label %595
473:
  %474 = load i64, ptr %77, align 8
  %475 = sub nsw i64 0, %383
  %476 = shl i64 %349, 3
  %477 = add i64 %474, %476
  %478 = inttoptr i64 %477 to ptr
  store i64 %475, ptr %478, align 8
  br label %701
479:
  %480 = load i64, ptr %78, align 8
  %481 = mul nsw i64 %377, %349
  %482 = add nsw i64 %480, %481
  %483 = load i64, ptr %42, align 8
  %484 = load i64, ptr %79, align 8
  %485 = inttoptr i64 %483 to ptr
  %486 = tail call i64 %485(i64 %955, i64 %482, i64 %484)
  %487 = load i64, ptr %79, align 8
  %488 = add i64 %487, 80
  %489 = inttoptr i64 %488 to ptr
  %490 = load i64, ptr %489, align 8
  %491 = load i64, ptr %80, align 8
  br i1 %81, label %497, label %547
492:
  %493 = and i64 %558, %82
  %494 = freeze i64 %493
  %495 = icmp slt i64 %494, 0
  %496 = select i1 %495, i64 %25, i64 0
  br label %497
497:
  %498 = phi i64 [ 0, %479 ], [ %494, %492 ]
  %499 = phi i64 [ 0, %479 ], [ %496, %492 ]
  %500 = getelementptr i64, ptr %24, i64 %498
  %501 = getelementptr i64, ptr %500, i64 %499
  %502 = load i64, ptr %501, align 8
  %503 = icmp eq i64 %502, 0
  br i1 %503, label %528, label %504
504:
  %505 = phi i64 [ %521, %519 ], [ %498, %497 ]
  %506 = icmp slt i64 %505, 0
  %507 = select i1 %506, i64 %25, i64 0
  %508 = getelementptr i64, ptr %24, i64 %505
  %509 = getelementptr i64, ptr %508, i64 %507
  %510 = load i64, ptr %509, align 8
  %511 = add nsw i64 %510, -1
  br i1 %81, label %582, label %512
512:
  %513 = icmp sgt i64 %510, 0
  %514 = select i1 %513, i64 0, i64 %22
  %515 = add i64 %514, %511
  %516 = mul i64 %515, %23
  %517 = getelementptr i64, ptr %21, i64 %516
  br label %560
518:
  br i1 %571, label %582, label %519
519:
  %520 = add nsw i64 %505, 1
  %521 = and i64 %520, %82
  %522 = icmp slt i64 %521, 0
  %523 = select i1 %522, i64 %25, i64 0
  %524 = getelementptr i64, ptr %24, i64 %521
  %525 = getelementptr i64, ptr %524, i64 %523
  %526 = load i64, ptr %525, align 8
  %527 = icmp eq i64 %526, 0
  br i1 %527, label %530, label %504
528:
  %529 = icmp eq i64 %491, %22
  br i1 %529, label %963, label %532
530:
  %531 = icmp eq i64 %491, %22
  br i1 %531, label %963, label %533
532:
  br i1 %81, label %540, label %533
533:
  %534 = phi i64 [ %498, %532 ], [ %521, %530 ]
  %535 = icmp slt i64 %491, 0
  %536 = select i1 %535, i64 %22, i64 0
  %537 = add i64 %536, %491
  %538 = mul i64 %537, %23
  %539 = getelementptr i64, ptr %21, i64 %538
  br label %573
540:
  %541 = phi i64 [ %498, %532 ], [ %534, %573 ]
  %542 = add nsw i64 %491, 1
  %543 = icmp slt i64 %541, 0
  %544 = select i1 %543, i64 %25, i64 0
  %545 = getelementptr i64, ptr %24, i64 %541
  %546 = getelementptr i64, ptr %545, i64 %544
  store i64 %542, ptr %546, align 8
  br label %582
547:
  %548 = phi i64 [ %558, %547 ], [ 0, %479 ]
  %549 = phi i64 [ %550, %547 ], [ 0, %479 ]
  %550 = add nuw nsw i64 %549, 1
  %551 = shl i64 %549, 3
  %552 = add i64 %551, %490
  %553 = inttoptr i64 %552 to ptr
  %554 = load i64, ptr %553, align 8
  %555 = xor i64 %554, %548
  %556 = mul i64 %555, -7046029254386353131
  %557 = lshr i64 %556, 29
  %558 = xor i64 %557, %556
  %559 = icmp eq i64 %23, %550
  br i1 %559, label %492, label %547
560:
  %561 = phi i1 [ true, %512 ], [ %571, %560 ]
  %562 = phi i64 [ 0, %512 ], [ %563, %560 ]
  %563 = add nuw nsw i64 %562, 1
  %564 = getelementptr i64, ptr %517, i64 %562
  %565 = load i64, ptr %564, align 8
  %566 = shl i64 %562, 3
  %567 = add i64 %566, %490
  %568 = inttoptr i64 %567 to ptr
  %569 = load i64, ptr %568, align 8
  %570 = icmp eq i64 %565, %569
  %571 = and i1 %561, %570
  %572 = icmp eq i64 %23, %563
  br i1 %572, label %518, label %560
573:
  %574 = phi i64 [ 0, %533 ], [ %575, %573 ]
  %575 = add nuw nsw i64 %574, 1
  %576 = shl i64 %574, 3
  %577 = add i64 %576, %490
  %578 = inttoptr i64 %577 to ptr
  %579 = load i64, ptr %578, align 8
  %580 = getelementptr i64, ptr %539, i64 %574
  store i64 %579, ptr %580, align 8
  %581 = icmp eq i64 %23, %575
  br i1 %581, label %540, label %573
582:
  %583 = phi i64 [ %491, %540 ], [ %511, %504 ], [ %511, %518 ]
  %584 = icmp slt i64 %583, 0
  br i1 %584, label %963, label %585
585:
  %586 = load i64, ptr %80, align 8
  %587 = add nuw nsw i64 %583, 1
  %588 = tail call i64 @llvm.smax.i64(i64 %587, i64 %586)
  store i64 %588, ptr %80, align 8
  %589 = icmp slt i64 %954, 0
  %590 = select i1 %589, i64 %13, i64 0
  %591 = getelementptr i32, ptr %12, i64 %954
  %592 = getelementptr i32, ptr %591, i64 %590
  %593 = trunc i64 %583 to i32
  store i32 %593, ptr %592, align 4
  %594 = icmp sgt i64 %350, 3
  br i1 %594, label %598, label %609
595:
  %596 = phi i64 [ %430, %420 ], [ %461, %460 ], [ %472, %463 ], [ %445, %432 ]
  %597 = icmp eq i64 %596, 0
  br i1 %597, label %473, label %479
598:
  %599 = phi i64 [ %606, %598 ], [ 0, %585 ]
  %600 = shl nsw i64 %599, 3
  %601 = add nsw i64 %600, %955
  %602 = add nsw i64 %600, %380
  %603 = inttoptr i64 %602 to ptr
  %604 = inttoptr i64 %601 to ptr
  %605 = load <4 x i64>, ptr %604, align 8
  store <4 x i64> %605, ptr %603, align 8
  %606 = add nuw nsw i64 %599, 4
  %607 = add nuw nsw i64 %599, 8
  %608 = icmp sgt i64 %607, %350
  br i1 %608, label %609, label %598
609:
  %610 = phi i64 [ 0, %585 ], [ %606, %598 ]
  %611 = and i64 %350, 2
  %612 = icmp eq i64 %611, 0
  br i1 %612, label %621, label %613
613:
  %614 = shl nsw i64 %610, 3
  %615 = add nsw i64 %614, %955
  %616 = add nsw i64 %614, %380
  %617 = inttoptr i64 %616 to ptr
  %618 = inttoptr i64 %615 to ptr
  %619 = load <2 x i64>, ptr %618, align 8
  store <2 x i64> %619, ptr %617, align 8
  %620 = add nsw i64 %610, 2
  br label %621
621:
  %622 = phi i64 [ %620, %613 ], [ %610, %609 ]
  br i1 %357, label %630, label %623
623:
  %624 = shl i64 %622, 3
  %625 = add i64 %624, %955
  %626 = inttoptr i64 %625 to ptr
  %627 = load i64, ptr %626, align 8
  %628 = add i64 %624, %380
  %629 = inttoptr i64 %628 to ptr
  store i64 %627, ptr %629, align 8
  br label %630
630:
  %631 = add nsw i64 %954, 1
  store i64 %631, ptr %382, align 8
  %632 = icmp slt i64 %482, 0
  br i1 %632, label %963, label %633
633:
  %634 = phi i64 [ %482, %630 ], [ %955, %346 ]
  %635 = icmp eq i64 %634, 0
  br i1 %635, label %701, label %636
636:
  br i1 %93, label %637, label %677
637:
  %638 = phi i64 [ -7046029254386353131, %636 ], [ %699, %679 ]
  br i1 %66, label %644, label %639
639:
  %640 = add i64 %634, %90
  %641 = inttoptr i64 %640 to ptr
  %642 = load i64, ptr %641, align 8
  %643 = xor i64 %642, %638
  br label %644
644:
  %645 = phi i64 [ %643, %639 ], [ %638, %637 ]
  %646 = lshr i64 %645, 32
  %647 = xor i64 %646, %645
  %648 = mul i64 %647, -2960836687051489901
  %649 = lshr i64 %648, 32
  %650 = xor i64 %649, %648
  %651 = mul i64 %650, -2960836687051489901
  %652 = lshr i64 %651, 32
  %653 = xor i64 %652, %651
  %654 = or i64 %653, 4294967296
  %655 = load i64, ptr %91, align 8
  %656 = sub nsw i64 %954, %100
  %657 = shl i64 %656, 3
  %658 = add i64 %655, %657
  %659 = inttoptr i64 %658 to ptr
  store i64 %654, ptr %659, align 8
  %660 = load i64, ptr %77, align 8
  %661 = add i64 %660, %657
  %662 = inttoptr i64 %661 to ptr
  store i64 %634, ptr %662, align 8
  %663 = and i64 %653, 4294967295
  %664 = mul i64 %663, %1
  %665 = lshr i64 %664, 32
  %666 = mul i64 %665, %2
  %667 = getelementptr i64, ptr %0, i64 %666
  %668 = getelementptr i8, ptr %667, i64 112
  %669 = load i64, ptr %668, align 8
  %670 = sub nsw i64 64, %669
  %671 = lshr i64 %654, %670
  %672 = shl nsw i64 %671, 6
  %673 = getelementptr i8, ptr %667, i64 104
  %674 = load i64, ptr %673, align 8
  %675 = add nsw i64 %672, %674
  %676 = inttoptr i64 %675 to ptr
  tail call void @llvm.prefetch.p0(ptr %676, i32 0, i32 3, i32 1)
  br label %701
677:
  %678 = add i64 %634, 8
  br label %679
679:
  %680 = phi i64 [ -7046029254386353131, %677 ], [ %699, %679 ]
  %681 = phi i64 [ 0, %677 ], [ %684, %679 ]
  %682 = phi i64 [ %89, %677 ], [ %683, %679 ]
  %683 = add nsw i64 %682, -1
  %684 = add nuw i64 %681, 2
  %685 = shl i64 %681, 3
  %686 = add i64 %685, %634
  %687 = inttoptr i64 %686 to ptr
  %688 = load i64, ptr %687, align 8
  %689 = xor i64 %688, -2960836687051489901
  %690 = add i64 %678, %685
  %691 = inttoptr i64 %690 to ptr
  %692 = load i64, ptr %691, align 8
  %693 = xor i64 %692, %680
  %694 = zext i64 %689 to i128
  %695 = zext i64 %693 to i128
  %696 = mul nuw i128 %695, %694
  %697 = lshr i128 %696, 64
  %698 = xor i128 %697, %696
  %699 = trunc i128 %698 to i64
  %700 = icmp sgt i64 %682, 1
  br i1 %700, label %679, label %637
701:
  %702 = add nsw i64 %954, 1
  br label %937
703:
  %704 = zext i1 %939 to i8
  br label %705
705:
  %706 = phi i64 [ %105, %943 ], [ %938, %703 ], [ %105, %941 ]
  %707 = phi i8 [ 1, %943 ], [ %704, %703 ], [ 1, %941 ]
  %708 = icmp slt i64 %104, 0
  %709 = select i1 %708, i64 %15, i64 0
  %710 = getelementptr i8, ptr %14, i64 %104
  %711 = getelementptr i8, ptr %710, i64 %709
  store i8 %707, ptr %711, align 1
  %712 = add nsw i64 %104, 1
  %713 = icmp slt i64 %104, -1
  %714 = select i1 %713, i64 %9, i64 0
  %715 = getelementptr i64, ptr %8, i64 %712
  %716 = getelementptr i64, ptr %715, i64 %714
  store i64 %706, ptr %716, align 8
  %717 = load i64, ptr %49, align 8
  %718 = icmp slt i64 %712, %717
  %719 = icmp slt i64 %182, 512
  %720 = select i1 %718, i1 %719, i1 false
  br i1 %720, label %103, label %721
721:
  %722 = phi i64 [ %95, %94 ], [ %104, %174 ], [ %712, %705 ]
  %723 = phi i64 [ %100, %94 ], [ %105, %174 ], [ %706, %705 ]
  %724 = load i64, ptr %0, align 8
  %725 = sub nsw i64 %723, %100
  %726 = icmp slt i64 %725, 1
  br i1 %726, label %932, label %727
727:
  %728 = load i64, ptr %91, align 8
  br label %877
729:
  %730 = shl nsw i64 %724, 3
  %731 = icmp sgt i64 %724, 3
  %732 = and i64 %724, 2
  %733 = icmp eq i64 %732, 0
  %734 = and i64 %724, 1
  %735 = icmp eq i64 %734, 0
  %736 = add i64 %730, -32
  %737 = icmp eq i64 %724, 4
  br label %922
738:
  %739 = xor i64 %930, -1
  %740 = getelementptr i32, ptr %10, i64 %739
  %741 = load i32, ptr %740, align 4
  %742 = getelementptr i32, ptr %12, i64 %739
  %743 = load i32, ptr %742, align 4
  %744 = icmp slt i64 %925, 0
  %745 = select i1 %744, i64 %11, i64 0
  %746 = getelementptr i32, ptr %10, i64 %925
  %747 = getelementptr i32, ptr %746, i64 %745
  store i32 %741, ptr %747, align 4
  %748 = select i1 %744, i64 %13, i64 0
  br label %870
749:
  %750 = load i64, ptr %91, align 8
  %751 = add i64 %750, %927
  %752 = inttoptr i64 %751 to ptr
  %753 = load i64, ptr %752, align 8
  %754 = and i64 %753, 4294967295
  %755 = mul i64 %754, %1
  %756 = lshr i64 %755, 32
  %757 = mul i64 %756, %2
  %758 = getelementptr i64, ptr %0, i64 %757
  %759 = getelementptr i8, ptr %758, i64 104
  %760 = load i64, ptr %759, align 8
  %761 = getelementptr i8, ptr %758, i64 112
  %762 = load i64, ptr %761, align 8
  %763 = getelementptr i8, ptr %758, i64 80
  %764 = load i64, ptr %763, align 8
  %765 = shl i64 64, %762
  %766 = add nsw i64 %765, -1
  %767 = sub nsw i64 64, %762
  %768 = lshr i64 %753, %767
  %769 = shl nsw i64 %768, 6
  %770 = lshr i64 %753, 32
  %771 = trunc nuw i64 %770 to i32
  %772 = insertelement <8 x i32> poison, i32 %771, i64 0
  %773 = shufflevector <8 x i32> %772, <8 x i32> poison, <8 x i32> zeroinitializer
  %774 = inttoptr i64 %930 to ptr
  %775 = add i64 %930, %736
  %776 = inttoptr i64 %775 to ptr
  br label %777
777:
  %778 = phi i64 [ %769, %749 ], [ %855, %853 ]
  %779 = add nsw i64 %778, %760
  %780 = inttoptr i64 %779 to ptr
  %781 = load <16 x i32>, ptr %780, align 64
  %782 = shufflevector <16 x i32> %781, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %783 = icmp eq <8 x i32> %782, %773
  %784 = bitcast <8 x i1> %783 to i8
  %785 = icmp eq i8 %784, 0
  br i1 %785, label %849, label %786
786:
  %787 = zext i8 %784 to i64
  br label %788
788:
  %789 = phi i64 [ %847, %845 ], [ %787, %786 ]
  %790 = tail call i64 @llvm.cttz.i64(i64 %789, i1 false)
  %791 = shl nuw nsw i64 %790, 3
  %792 = add i64 %791, %779
  %793 = inttoptr i64 %792 to ptr
  %794 = load i64, ptr %793, align 8
  %795 = and i64 %794, 4294967295
  %796 = add nsw i64 %795, -1
  %797 = mul nsw i64 %796, %730
  %798 = add nsw i64 %797, %764
  br i1 %731, label %799, label %824
799:
  %800 = add i64 %798, %736
  %801 = inttoptr i64 %800 to ptr
  %802 = load <4 x i64>, ptr %801, align 8
  %803 = load <4 x i64>, ptr %776, align 8
  %804 = icmp ne <4 x i64> %802, %803
  %805 = bitcast <4 x i1> %804 to i4
  %806 = zext i4 %805 to i64
  br i1 %737, label %856, label %807
807:
  %808 = phi i64 [ %821, %807 ], [ 0, %799 ]
  %809 = phi i64 [ %820, %807 ], [ %806, %799 ]
  %810 = shl nsw i64 %808, 3
  %811 = add nsw i64 %810, %798
  %812 = add nuw nsw i64 %810, %930
  %813 = inttoptr i64 %811 to ptr
  %814 = load <4 x i64>, ptr %813, align 8
  %815 = inttoptr i64 %812 to ptr
  %816 = load <4 x i64>, ptr %815, align 8
  %817 = icmp ne <4 x i64> %814, %816
  %818 = bitcast <4 x i1> %817 to i4
  %819 = zext i4 %818 to i64
  %820 = or i64 %809, %819
  %821 = add nuw nsw i64 %808, 4
  %822 = add nuw nsw i64 %808, 8
  %823 = icmp slt i64 %822, %724
  br i1 %823, label %807, label %856
824:
  br i1 %733, label %832, label %825
825:
  %826 = inttoptr i64 %798 to ptr
  %827 = load <2 x i64>, ptr %826, align 8
  %828 = load <2 x i64>, ptr %774, align 8
  %829 = icmp ne <2 x i64> %827, %828
  %830 = bitcast <2 x i1> %829 to i2
  %831 = zext i2 %830 to i64
  br label %832
832:
  %833 = phi i64 [ 16, %825 ], [ 0, %824 ]
  %834 = phi i64 [ %831, %825 ], [ 0, %824 ]
  br i1 %735, label %856, label %835
835:
  %836 = add i64 %833, %798
  %837 = inttoptr i64 %836 to ptr
  %838 = load i64, ptr %837, align 8
  %839 = add nuw i64 %833, %930
  %840 = inttoptr i64 %839 to ptr
  %841 = load i64, ptr %840, align 8
  %842 = icmp ne i64 %838, %841
  %843 = zext i1 %842 to i64
  %844 = or i64 %834, %843
  br label %856
845:
  %846 = add nsw i64 %789, -1
  %847 = and i64 %846, %789
  %848 = icmp eq i64 %847, 0
  br i1 %848, label %849, label %788
849:
  %850 = icmp eq <8 x i32> %782, zeroinitializer
  %851 = bitcast <8 x i1> %850 to i8
  %852 = icmp eq i8 %851, 0
  br i1 %852, label %853, label %866
853:
  %854 = add nsw i64 %778, 64
  %855 = and i64 %854, %766
  br label %777
856:
  %857 = phi i64 [ %806, %799 ], [ %834, %832 ], [ %844, %835 ], [ %820, %807 ]
  %858 = icmp eq i64 %857, 0
  br i1 %858, label %859, label %845
859:
  %860 = icmp eq i64 %795, 0
  br i1 %860, label %866, label %861
861:
  %862 = getelementptr i64, ptr %3, i64 %756
  %863 = load i64, ptr %862, align 8
  %864 = add nsw i64 %863, %796
  %865 = trunc i64 %864 to i32
  br label %866
866:
  %867 = phi i32 [ %865, %861 ], [ -1, %859 ], [ -1, %849 ]
  %868 = icmp slt i64 %925, 0
  %869 = select i1 %868, i64 %11, i64 0
  br label %870
870:
  %871 = phi ptr [ %10, %866 ], [ %12, %738 ]
  %872 = phi i64 [ %869, %866 ], [ %748, %738 ]
  %873 = phi i32 [ %867, %866 ], [ %743, %738 ]
  %874 = getelementptr i32, ptr %871, i64 %925
  %875 = getelementptr i32, ptr %874, i64 %872
  store i32 %873, ptr %875, align 4
  %876 = icmp eq i64 %725, %924
  br i1 %876, label %932, label %922
877:
  %878 = phi i64 [ 0, %727 ], [ %879, %877 ]
  %879 = add nuw nsw i64 %878, 1
  %880 = shl i64 %878, 3
  %881 = add i64 %880, %728
  %882 = inttoptr i64 %881 to ptr
  %883 = load i64, ptr %882, align 8
  %884 = and i64 %883, 4294967295
  %885 = mul i64 %884, %1
  %886 = lshr i64 %885, 32
  %887 = mul i64 %886, %2
  %888 = getelementptr i64, ptr %0, i64 %887
  %889 = getelementptr i8, ptr %888, i64 112
  %890 = load i64, ptr %889, align 8
  %891 = sub nsw i64 64, %890
  %892 = lshr i64 %883, %891
  %893 = shl nsw i64 %892, 6
  %894 = getelementptr i8, ptr %888, i64 104
  %895 = load i64, ptr %894, align 8
  %896 = add nsw i64 %893, %895
  %897 = inttoptr i64 %896 to ptr
  %898 = load <16 x i32>, ptr %897, align 64
  %899 = shufflevector <16 x i32> %898, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %900 = lshr i64 %883, 32
  %901 = trunc nuw i64 %900 to i32
  %902 = insertelement <8 x i32> poison, i32 %901, i64 0
  %903 = shufflevector <8 x i32> %902, <8 x i32> poison, <8 x i32> zeroinitializer
  %904 = icmp eq <8 x i32> %899, %903
  %905 = bitcast <8 x i1> %904 to i8
  %906 = zext i8 %905 to i64
  %907 = tail call i64 @llvm.cttz.i64(i64 %906, i1 false)
  %908 = shl nuw nsw i64 %907, 3
  %909 = and i64 %908, 56
  %910 = add i64 %909, %896
  %911 = inttoptr i64 %910 to ptr
  %912 = load i64, ptr %911, align 8
  %913 = getelementptr i8, ptr %888, i64 80
  %914 = load i64, ptr %913, align 8
  %915 = shl i64 %912, 3
  %916 = and i64 %915, 34359738360
  %917 = add nsw i64 %916, -8
  %918 = mul nsw i64 %917, %724
  %919 = add nsw i64 %918, %914
  %920 = inttoptr i64 %919 to ptr
  tail call void @llvm.prefetch.p0(ptr %920, i32 0, i32 3, i32 1)
  %921 = icmp eq i64 %725, %879
  br i1 %921, label %729, label %877
922:
  %923 = phi i64 [ 0, %729 ], [ %924, %870 ]
  %924 = add nuw nsw i64 %923, 1
  %925 = add nsw i64 %923, %100
  %926 = load i64, ptr %77, align 8
  %927 = shl i64 %923, 3
  %928 = add i64 %926, %927
  %929 = inttoptr i64 %928 to ptr
  %930 = load i64, ptr %929, align 8
  %931 = icmp slt i64 %930, 0
  br i1 %931, label %738, label %749
932:
  %933 = load i64, ptr %49, align 8
  %934 = icmp slt i64 %722, %933
  br i1 %934, label %94, label %935
935:
  %936 = phi i64 [ %45, %28 ], [ %722, %932 ]
  store i64 %936, ptr %26, align 8
  br label %963
937:
  %938 = phi i64 [ %702, %701 ], [ %954, %960 ]
  %939 = phi i1 [ %347, %701 ], [ %953, %960 ]
  %940 = icmp sgt i64 %956, 1
  br i1 %940, label %952, label %703
941:
  %942 = xor i1 %61, %184
  br i1 %942, label %705, label %943
943:
  %944 = srem i64 %183, %41
  %945 = sub nsw i64 0, %944
  %946 = select i1 %184, i64 %944, i64 %945
  %947 = icmp sgt i64 %946, 0
  %948 = sdiv i64 %183, %41
  %949 = zext i1 %947 to i64
  %950 = add i64 %948, %949
  %951 = icmp sgt i64 %950, 0
  br i1 %951, label %952, label %705
952:
  %953 = phi i1 [ %939, %937 ], [ true, %943 ]
  %954 = phi i64 [ %938, %937 ], [ %105, %943 ]
  %955 = phi i64 [ %958, %937 ], [ %181, %943 ]
  %956 = phi i64 [ %957, %937 ], [ %950, %943 ]
  %957 = add nsw i64 %956, -1
  %958 = add i64 %955, %41
  %959 = load i64, ptr %55, align 8
  br i1 %62, label %185, label %212
960:
  %961 = phi i64 [ %194, %185 ], [ %222, %221 ], [ %233, %224 ], [ %208, %195 ]
  %962 = icmp eq i64 %961, 0
  br i1 %962, label %937, label %234
963:
  %964 = phi i64 [ -3, %339 ], [ 0, %935 ], [ -2, %176 ], [ -4, %630 ], [ -4, %528 ], [ -4, %530 ], [ -4, %582 ], [ -3, %284 ], [ -3, %282 ], [ -1, %178 ], [ -1, %103 ]
  ret i64 %964
}
define noundef i64 @distances(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7) nounwind {
  %9 = icmp eq i64 %7, 0
  br i1 %9, label %72, label %10
10:
  %11 = icmp slt i64 %5, 1
  %12 = getelementptr i8, ptr %2, i64 8
  br label %13
13:
  %14 = phi i64 [ %60, %59 ], [ %7, %10 ]
  br i1 %11, label %59, label %62
15:
  %16 = phi i64 [ %52, %50 ], [ %67, %62 ]
  %17 = phi i64 [ %53, %50 ], [ %63, %62 ]
  %18 = icmp slt i64 %16, 0
  %19 = select i1 %18, i64 %1, i64 0
  %20 = getelementptr i64, ptr %0, i64 %16
  %21 = getelementptr i64, ptr %20, i64 %19
  %22 = load i64, ptr %21, align 8
  %23 = icmp eq i64 %22, 4294967295
  br i1 %23, label %50, label %24
24:
  %25 = load i64, ptr %12, align 8
  %26 = icmp slt i64 %22, %25
  br i1 %26, label %34, label %27
27:
  %28 = phi i64 [ %29, %27 ], [ 0, %24 ]
  %29 = add nuw nsw i64 %28, 1
  %30 = getelementptr i64, ptr %2, i64 %28
  %31 = getelementptr i8, ptr %30, i64 16
  %32 = load i64, ptr %31, align 8
  %33 = icmp slt i64 %22, %32
  br i1 %33, label %34, label %27
34:
  %35 = phi i64 [ 0, %24 ], [ %29, %27 ]
  %36 = getelementptr i64, ptr %4, i64 %35
  %37 = load i64, ptr %36, align 8
  %38 = icmp slt i64 %22, %37
  br i1 %38, label %39, label %56
39:
  %40 = icmp slt i64 %22, 0
  %41 = select i1 %40, i64 %7, i64 0
  %42 = getelementptr i32, ptr %6, i64 %22
  %43 = getelementptr i32, ptr %42, i64 %41
  %44 = load i32, ptr %43, align 4
  %45 = add i32 %44, 1
  %46 = select i1 %18, i64 %7, i64 0
  %47 = getelementptr i32, ptr %6, i64 %16
  %48 = getelementptr i32, ptr %47, i64 %46
  store i32 %45, ptr %48, align 4
  %49 = load i64, ptr %66, align 8
  br label %50
50:
  %51 = phi i64 [ %49, %39 ], [ %16, %15 ]
  %52 = add nsw i64 %51, 1
  store i64 %52, ptr %66, align 8
  %53 = add nsw i64 %17, -1
  %54 = load i64, ptr %69, align 8
  %55 = icmp slt i64 %52, %54
  br i1 %55, label %15, label %56
56:
  %57 = phi i64 [ %63, %62 ], [ %53, %50 ], [ %17, %34 ]
  %58 = icmp eq i64 %5, %65
  br i1 %58, label %59, label %62
59:
  %60 = phi i64 [ %14, %13 ], [ %57, %56 ]
  %61 = icmp eq i64 %60, 0
  br i1 %61, label %72, label %13
62:
  %63 = phi i64 [ %57, %56 ], [ %14, %13 ]
  %64 = phi i64 [ %65, %56 ], [ 0, %13 ]
  %65 = add nuw nsw i64 %64, 1
  %66 = getelementptr i64, ptr %4, i64 %64
  %67 = load i64, ptr %66, align 8
  %68 = getelementptr i64, ptr %2, i64 %64
  %69 = getelementptr i8, ptr %68, i64 8
  %70 = load i64, ptr %69, align 8
  %71 = icmp slt i64 %67, %70
  br i1 %71, label %15, label %56
72:
  ret i64 0
}
define i64 @returning(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7, ptr %8, i64 %9, ptr %10, i64 %11) nounwind {
  %13 = icmp slt i64 %5, 0
  %14 = select i1 %13, i64 %1, i64 0
  %15 = getelementptr i64, ptr %0, i64 %5
  %16 = getelementptr i64, ptr %15, i64 %14
  %17 = load i64, ptr %16, align 8
  %18 = icmp slt i64 %17, 1
  br i1 %18, label %27, label %91
19:
  %20 = zext nneg i32 %95 to i64
  %21 = getelementptr i64, ptr %6, i64 %20
  %22 = getelementptr i8, ptr %21, i64 8
  %23 = load i64, ptr %22, align 8
  %24 = add nsw i64 %23, 1
  store i64 %24, ptr %22, align 8
  br label %25
25:
  %26 = icmp eq i64 %17, %93
  br i1 %26, label %27, label %91
27:
  %28 = tail call i64 @llvm.smax.i64(i64 %5, i64 0)
  %29 = icmp slt i64 %5, 1
  br i1 %29, label %46, label %30
30:
  %31 = load i64, ptr %6, align 8
  br label %97
32:
  %33 = icmp sgt i64 %107, 1
  br i1 %33, label %106, label %136
34:
  %35 = zext nneg i32 %134 to i64
  %36 = getelementptr i64, ptr %6, i64 %35
  %37 = load i64, ptr %36, align 8
  %38 = icmp slt i64 %37, 0
  %39 = select i1 %38, i64 %9, i64 0
  %40 = getelementptr i32, ptr %8, i64 %37
  %41 = getelementptr i32, ptr %40, i64 %39
  store i32 %124, ptr %41, align 4
  %42 = load i64, ptr %36, align 8
  %43 = add nsw i64 %42, 1
  store i64 %43, ptr %36, align 8
  br label %44
44:
  %45 = icmp samesign ugt i64 %126, 1
  br i1 %45, label %125, label %32
46:
  store i64 0, ptr %6, align 8
  br label %170
47:
  store i64 0, ptr %6, align 8
  br label %143
48:
  %49 = or i8 %148, 16
  store i8 %49, ptr %147, align 1
  %50 = icmp slt i64 %144, 0
  %51 = select i1 %50, i64 %11, i64 0
  %52 = getelementptr i32, ptr %10, i64 %144
  %53 = getelementptr i32, ptr %52, i64 %51
  %54 = trunc i64 %145 to i32
  store i32 %54, ptr %53, align 4
  %55 = add nsw i64 %144, 1
  br label %56
56:
  %57 = phi i64 [ %55, %48 ], [ %144, %143 ]
  %58 = icmp eq i64 %5, %146
  br i1 %58, label %59, label %143
59:
  %60 = icmp sgt i64 %57, 0
  br i1 %60, label %61, label %170
61:
  %62 = phi i64 [ %66, %88 ], [ 0, %59 ]
  %63 = phi i64 [ %89, %88 ], [ %57, %59 ]
  %64 = getelementptr i32, ptr %10, i64 %62
  %65 = load i32, ptr %64, align 4
  %66 = add nuw nsw i64 %62, 1
  %67 = sext i32 %65 to i64
  %68 = icmp slt i32 %65, 0
  %69 = select i1 %68, i64 %7, i64 0
  %70 = getelementptr i64, ptr %6, i64 %69
  %71 = getelementptr i64, ptr %70, i64 %67
  %72 = load i64, ptr %71, align 8
  %73 = icmp slt i32 %65, -1
  %74 = select i1 %73, i64 %7, i64 0
  %75 = getelementptr i64, ptr %6, i64 %67
  %76 = getelementptr i8, ptr %75, i64 8
  %77 = getelementptr i64, ptr %76, i64 %74
  %78 = load i64, ptr %77, align 8
  %79 = sub i64 %78, %72
  %80 = icmp slt i64 %79, 1
  br i1 %80, label %88, label %151
81:
  %82 = or disjoint i8 %167, 16
  store i8 %82, ptr %166, align 1
  %83 = getelementptr i32, ptr %10, i64 %152
  store i32 %161, ptr %83, align 4
  %84 = add nuw nsw i64 %152, 1
  br label %85
85:
  %86 = phi i64 [ %152, %151 ], [ %84, %81 ]
  %87 = icmp samesign ugt i64 %153, 1
  br i1 %87, label %151, label %88
88:
  %89 = phi i64 [ %63, %61 ], [ %86, %85 ]
  %90 = icmp slt i64 %66, %89
  br i1 %90, label %61, label %170
91:
  %92 = phi i64 [ %93, %25 ], [ 0, %12 ]
  %93 = add nuw nsw i64 %92, 1
  %94 = getelementptr i32, ptr %2, i64 %92
  %95 = load i32, ptr %94, align 4
  %96 = icmp sgt i32 %95, -1
  br i1 %96, label %19, label %25
97:
  %98 = phi i64 [ %31, %30 ], [ %104, %97 ]
  %99 = phi i64 [ 0, %30 ], [ %100, %97 ]
  %100 = add nuw nsw i64 %99, 1
  %101 = getelementptr i64, ptr %6, i64 %99
  %102 = getelementptr i8, ptr %101, i64 8
  %103 = load i64, ptr %102, align 8
  %104 = add nsw i64 %98, %103
  store i64 %104, ptr %102, align 8
  %105 = icmp eq i64 %5, %100
  br i1 %105, label %106, label %97
106:
  %107 = phi i64 [ %110, %32 ], [ %28, %97 ]
  %108 = phi i64 [ %109, %32 ], [ %5, %97 ]
  %109 = add i64 %108, -1
  %110 = add nsw i64 %107, -1
  %111 = icmp slt i64 %109, 0
  %112 = select i1 %111, i64 %1, i64 0
  %113 = getelementptr i64, ptr %0, i64 %109
  %114 = getelementptr i64, ptr %113, i64 %112
  %115 = load i64, ptr %114, align 8
  %116 = icmp ugt i64 %108, -9223372036854775808
  %117 = select i1 %116, i64 %1, i64 0
  %118 = getelementptr i8, ptr %113, i64 8
  %119 = getelementptr i64, ptr %118, i64 %117
  %120 = load i64, ptr %119, align 8
  %121 = sub i64 %120, %115
  %122 = icmp slt i64 %121, 1
  br i1 %122, label %32, label %123
123:
  %124 = trunc i64 %109 to i32
  br label %125
125:
  %126 = phi i64 [ %121, %123 ], [ %128, %44 ]
  %127 = phi i64 [ %115, %123 ], [ %129, %44 ]
  %128 = add nsw i64 %126, -1
  %129 = add i64 %127, 1
  %130 = icmp slt i64 %127, 0
  %131 = select i1 %130, i64 %3, i64 0
  %132 = getelementptr i32, ptr %2, i64 %127
  %133 = getelementptr i32, ptr %132, i64 %131
  %134 = load i32, ptr %133, align 4
  %135 = icmp sgt i32 %134, -1
  br i1 %135, label %34, label %44
136:
  %137 = phi i64 [ %138, %136 ], [ %5, %32 ]
  %138 = add i64 %137, -1
  %139 = getelementptr i64, ptr %6, i64 %137
  %140 = getelementptr i8, ptr %139, i64 -8
  %141 = load i64, ptr %140, align 8
  store i64 %141, ptr %139, align 8
  %142 = icmp samesign ugt i64 %137, 1
  br i1 %142, label %136, label %47
143:
  %144 = phi i64 [ %57, %56 ], [ 0, %47 ]
  %145 = phi i64 [ %146, %56 ], [ 0, %47 ]
  %146 = add nuw nsw i64 %145, 1
  %147 = getelementptr i8, ptr %4, i64 %145
  %148 = load i8, ptr %147, align 1
  %149 = and i8 %148, 4
  %150 = icmp eq i8 %149, 0
  br i1 %150, label %56, label %48
151:
  %152 = phi i64 [ %86, %85 ], [ %63, %61 ]
  %153 = phi i64 [ %155, %85 ], [ %79, %61 ]
  %154 = phi i64 [ %156, %85 ], [ %72, %61 ]
  %155 = add nsw i64 %153, -1
  %156 = add i64 %154, 1
  %157 = icmp slt i64 %154, 0
  %158 = select i1 %157, i64 %9, i64 0
  %159 = getelementptr i32, ptr %8, i64 %154
  %160 = getelementptr i32, ptr %159, i64 %158
  %161 = load i32, ptr %160, align 4
  %162 = sext i32 %161 to i64
  %163 = icmp slt i32 %161, 0
  %164 = select i1 %163, i64 %5, i64 0
  %165 = getelementptr i8, ptr %4, i64 %164
  %166 = getelementptr i8, ptr %165, i64 %162
  %167 = load i8, ptr %166, align 1
  %168 = and i8 %167, 16
  %169 = icmp eq i8 %168, 0
  br i1 %169, label %81, label %85
170:
  %171 = phi i64 [ %57, %59 ], [ 0, %46 ], [ %89, %88 ]
  ret i64 %171
}
declare i64 @llvm.smax.i64(i64, i64)
