; made from b54c9ea0e3d6789773685a0a60a6e360079821b7484eaf8aba4ebb6a01ae8d47
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define internal fastcc void @insertion_sort_0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = shl nsw i64 %3, 3
  %7 = add i64 %2, -1
  %8 = icmp slt i64 %7, 1
  br i1 %8, label %150, label %9
9:
  %10 = tail call i64 @llvm.smax.i64(i64 %3, i64 0)
  %11 = icmp slt i64 %3, 4
  %12 = and i64 %3, 2
  %13 = icmp eq i64 %12, 0
  %14 = and i64 %3, 1
  %15 = icmp eq i64 %14, 0
  br label %153
16:
  %17 = phi i64 [ 0, %153 ], [ %23, %22 ]
  %18 = icmp eq i64 %17, %10
  br i1 %18, label %151, label %22
19:
  %20 = icmp ult i64 %27, %30
  br i1 %20, label %21, label %151
21:
  br i1 %11, label %43, label %32
22:
  %23 = add nuw i64 %17, 1
  %24 = shl i64 %17, 3
  %25 = add i64 %24, %157
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add i64 %160, %24
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = icmp eq i64 %27, %30
  br i1 %31, label %16, label %19
32:
  %33 = phi i64 [ %41, %32 ], [ 4, %21 ]
  %34 = phi i64 [ %33, %32 ], [ 0, %21 ]
  %35 = shl nsw i64 %34, 3
  %36 = add nsw i64 %35, %157
  %37 = add nsw i64 %35, %4
  %38 = inttoptr i64 %36 to ptr
  %39 = load <4 x i64>, ptr %38, align 8
  %40 = inttoptr i64 %37 to ptr
  store <4 x i64> %39, ptr %40, align 8
  %41 = add nuw nsw i64 %33, 4
  %42 = icmp sgt i64 %41, %3
  br i1 %42, label %43, label %32
43:
  %44 = phi i64 [ 0, %21 ], [ %33, %32 ]
  br i1 %13, label %53, label %45
45:
  %46 = shl nsw i64 %44, 3
  %47 = add nsw i64 %46, %157
  %48 = add nsw i64 %46, %4
  %49 = inttoptr i64 %47 to ptr
  %50 = load <2 x i64>, ptr %49, align 8
  %51 = inttoptr i64 %48 to ptr
  store <2 x i64> %50, ptr %51, align 8
  %52 = or disjoint i64 %44, 2
  br label %53
53:
  %54 = phi i64 [ %52, %45 ], [ %44, %43 ]
  br i1 %15, label %62, label %55
55:
  %56 = shl i64 %54, 3
  %57 = add i64 %56, %157
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = add i64 %56, %4
  %61 = inttoptr i64 %60 to ptr
  store i64 %59, ptr %61, align 8
  br label %62
62:
  br label %63
63:
  %64 = phi i64 [ %65, %161 ], [ %154, %62 ]
  %65 = add nsw i64 %64, -1
  %66 = mul nsw i64 %65, %6
  %67 = add nsw i64 %66, %1
  br label %68
68:
  %69 = phi i64 [ 0, %63 ], [ %74, %73 ]
  %70 = icmp eq i64 %69, %10
  br i1 %70, label %116, label %73
71:
  %72 = icmp ult i64 %78, %81
  br i1 %72, label %83, label %116
73:
  %74 = add nuw i64 %69, 1
  %75 = shl i64 %69, 3
  %76 = add i64 %75, %4
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = add i64 %75, %67
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = icmp eq i64 %78, %81
  br i1 %82, label %68, label %71
83:
  %84 = mul nsw i64 %64, %6
  %85 = add nsw i64 %84, %1
  br i1 %11, label %97, label %86
86:
  %87 = phi i64 [ %95, %86 ], [ 4, %83 ]
  %88 = phi i64 [ %87, %86 ], [ 0, %83 ]
  %89 = shl nsw i64 %88, 3
  %90 = add nsw i64 %89, %67
  %91 = add nsw i64 %89, %85
  %92 = inttoptr i64 %90 to ptr
  %93 = load <4 x i64>, ptr %92, align 8
  %94 = inttoptr i64 %91 to ptr
  store <4 x i64> %93, ptr %94, align 8
  %95 = add nuw nsw i64 %87, 4
  %96 = icmp sgt i64 %95, %3
  br i1 %96, label %97, label %86
97:
  %98 = phi i64 [ 0, %83 ], [ %87, %86 ]
  br i1 %13, label %107, label %99
99:
  %100 = shl nsw i64 %98, 3
  %101 = add nsw i64 %100, %67
  %102 = add nsw i64 %100, %85
  %103 = inttoptr i64 %101 to ptr
  %104 = load <2 x i64>, ptr %103, align 8
  %105 = inttoptr i64 %102 to ptr
  store <2 x i64> %104, ptr %105, align 8
  %106 = or disjoint i64 %98, 2
  br label %107
107:
  %108 = phi i64 [ %106, %99 ], [ %98, %97 ]
  br i1 %15, label %161, label %109
109:
  %110 = shl i64 %108, 3
  %111 = add i64 %110, %67
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = add i64 %110, %85
  %115 = inttoptr i64 %114 to ptr
  store i64 %113, ptr %115, align 8
  br label %161
116:
  %117 = phi i64 [ %64, %68 ], [ 0, %161 ], [ %64, %71 ]
  %118 = mul nsw i64 %117, %6
  %119 = add nsw i64 %118, %1
  br i1 %11, label %131, label %120
120:
  %121 = phi i64 [ %129, %120 ], [ 4, %116 ]
  %122 = phi i64 [ %121, %120 ], [ 0, %116 ]
  %123 = shl nsw i64 %122, 3
  %124 = add nsw i64 %123, %4
  %125 = add nsw i64 %123, %119
  %126 = inttoptr i64 %124 to ptr
  %127 = load <4 x i64>, ptr %126, align 8
  %128 = inttoptr i64 %125 to ptr
  store <4 x i64> %127, ptr %128, align 8
  %129 = add nuw nsw i64 %121, 4
  %130 = icmp sgt i64 %129, %3
  br i1 %130, label %131, label %120
131:
  %132 = phi i64 [ 0, %116 ], [ %121, %120 ]
  br i1 %13, label %141, label %133
133:
  %134 = shl nsw i64 %132, 3
  %135 = add nsw i64 %134, %4
  %136 = add nsw i64 %134, %119
  %137 = inttoptr i64 %135 to ptr
  %138 = load <2 x i64>, ptr %137, align 8
  %139 = inttoptr i64 %136 to ptr
  store <2 x i64> %138, ptr %139, align 8
  %140 = or disjoint i64 %132, 2
  br label %141
141:
  %142 = phi i64 [ %140, %133 ], [ %132, %131 ]
  br i1 %15, label %151, label %143
143:
  %144 = shl i64 %142, 3
  %145 = add i64 %144, %4
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = add i64 %144, %119
  %149 = inttoptr i64 %148 to ptr
  store i64 %147, ptr %149, align 8
  br label %151
150:
  store ptr null, ptr %0, align 8
  ret void
151:
  %152 = icmp eq i64 %155, %2
  br i1 %152, label %150, label %153
153:
  %154 = phi i64 [ 1, %9 ], [ %155, %151 ]
  %155 = add nuw i64 %154, 1
  %156 = mul nsw i64 %154, %6
  %157 = add nsw i64 %156, %1
  %158 = add nsw i64 %154, -1
  %159 = mul nsw i64 %158, %6
  %160 = add nsw i64 %159, %1
  br label %16
161:
  %162 = icmp sgt i64 %64, 1
  br i1 %162, label %63, label %116
}
define noundef i64 @sort(i64 %0, i64 %1, i64 %2, i64 %3, ptr %4, i64 %5, i64 %6, ptr initializes((0, 24)) %7, i64 %8, i64 %9) nounwind {
  %11 = alloca ptr, align 8
  %12 = alloca ptr, align 8
  %13 = shl i64 %2, 3
  store i64 0, ptr %7, align 8
  %14 = getelementptr i8, ptr %7, i64 8
  store i64 %1, ptr %14, align 8
  %15 = getelementptr i8, ptr %7, i64 16
  store i64 0, ptr %15, align 8
  %16 = getelementptr i64, ptr %4, i64 %6
  %17 = icmp slt i64 %2, 1
  br label %18
18:
  %19 = phi i64 [ 1, %10 ], [ %144, %143 ]
  %20 = add nsw i64 %19, -1
  %21 = icmp sgt i64 %19, 0
  %22 = select i1 %21, i64 0, i64 %8
  %23 = add i64 %22, %20
  %24 = mul i64 %23, %9
  %25 = getelementptr i64, ptr %7, i64 %24
  %26 = load i64, ptr %25, align 8
  %27 = getelementptr i8, ptr %25, i64 8
  %28 = load i64, ptr %27, align 8
  %29 = mul nsw i64 %26, %13
  %30 = add nsw i64 %29, %0
  %31 = icmp slt i64 %28, 25
  br i1 %31, label %36, label %32
32:
  %33 = getelementptr i8, ptr %25, i64 16
  %34 = load i64, ptr %33, align 8
  %35 = icmp slt i64 %34, %13
  br i1 %35, label %37, label %120
36:
  call fastcc void @insertion_sort_0(ptr %11, i64 %30, i64 %28, i64 %2, i64 %3)
  br label %143
37:
  %38 = phi i64 [ %118, %117 ], [ %34, %32 ]
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(2048) %4, i8 0, i64 2048, i1 false)
  %39 = and i64 %38, -8
  %40 = add i64 %39, %30
  %41 = shl i64 %38, 3
  %42 = and i64 %41, 56
  %43 = xor i64 %42, 56
  br label %87
44:
  %45 = inttoptr i64 %40 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = lshr i64 %46, %43
  %48 = and i64 %47, 255
  %49 = getelementptr i64, ptr %4, i64 %48
  %50 = load i64, ptr %49, align 8
  %51 = icmp eq i64 %50, %28
  br i1 %51, label %117, label %100
52:
  %53 = icmp eq i64 %111, 256
  br i1 %53, label %120, label %109
54:
  %55 = phi i64 [ %84, %80 ], [ %114, %109 ]
  %56 = mul nsw i64 %55, %13
  %57 = add nsw i64 %56, %30
  %58 = add i64 %57, %39
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = lshr i64 %60, %43
  %62 = and i64 %61, 255
  %63 = icmp eq i64 %62, %110
  br i1 %63, label %80, label %64
64:
  %65 = getelementptr i64, ptr %16, i64 %62
  %66 = load i64, ptr %65, align 8
  %67 = mul nsw i64 %66, %13
  %68 = add nsw i64 %67, %30
  br i1 %17, label %80, label %69
69:
  %70 = phi i64 [ %71, %69 ], [ 0, %64 ]
  %71 = add nuw nsw i64 %70, 1
  %72 = shl i64 %70, 3
  %73 = add i64 %72, %57
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = add i64 %68, %72
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  store i64 %78, ptr %74, align 8
  store i64 %75, ptr %77, align 8
  %79 = icmp eq i64 %2, %71
  br i1 %79, label %80, label %69
80:
  %81 = getelementptr i64, ptr %16, i64 %62
  %82 = load i64, ptr %81, align 8
  %83 = add nsw i64 %82, 1
  store i64 %83, ptr %81, align 8
  %84 = load i64, ptr %112, align 8
  %85 = load i64, ptr %113, align 8
  %86 = icmp slt i64 %84, %85
  br i1 %86, label %54, label %52
87:
  %88 = phi i64 [ 0, %37 ], [ %89, %87 ]
  %89 = add nuw nsw i64 %88, 1
  %90 = mul nsw i64 %88, %13
  %91 = add i64 %90, %40
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = lshr i64 %93, %43
  %95 = and i64 %94, 255
  %96 = getelementptr i64, ptr %4, i64 %95
  %97 = load i64, ptr %96, align 8
  %98 = add nsw i64 %97, 1
  store i64 %98, ptr %96, align 8
  %99 = icmp eq i64 %89, %28
  br i1 %99, label %44, label %87
100:
  %101 = phi i64 [ %107, %100 ], [ 0, %44 ]
  %102 = phi i64 [ %103, %100 ], [ 0, %44 ]
  %103 = add nuw nsw i64 %102, 1
  %104 = getelementptr i64, ptr %16, i64 %102
  store i64 %101, ptr %104, align 8
  %105 = getelementptr i64, ptr %4, i64 %102
  %106 = load i64, ptr %105, align 8
  %107 = add nsw i64 %106, %101
  store i64 %107, ptr %105, align 8
  %108 = icmp eq i64 %103, 256
  br i1 %108, label %109, label %100
109:
  %110 = phi i64 [ %111, %52 ], [ 0, %100 ]
  %111 = add nuw nsw i64 %110, 1
  %112 = getelementptr i64, ptr %16, i64 %110
  %113 = getelementptr i64, ptr %4, i64 %110
  %114 = load i64, ptr %112, align 8
  %115 = load i64, ptr %113, align 8
  %116 = icmp slt i64 %114, %115
  br i1 %116, label %54, label %52
117:
  %118 = add i64 %38, 1
  %119 = icmp eq i64 %118, %13
  br i1 %119, label %143, label %37
120:
  %121 = phi i64 [ %34, %32 ], [ %38, %52 ]
  %122 = icmp eq i64 %121, %13
  br i1 %122, label %143, label %123
123:
  %124 = add nsw i64 %121, 1
  br label %146
125:
  %126 = add nsw i64 %147, %26
  %127 = icmp slt i64 %148, 0
  %128 = select i1 %127, i64 %8, i64 0
  %129 = add i64 %128, %148
  %130 = mul i64 %129, %9
  %131 = getelementptr i64, ptr %7, i64 %130
  store i64 %126, ptr %131, align 8
  %132 = getelementptr i8, ptr %131, i64 8
  store i64 %153, ptr %132, align 8
  %133 = getelementptr i8, ptr %131, i64 16
  store i64 %124, ptr %133, align 8
  %134 = add nsw i64 %148, 1
  br label %140
135:
  %136 = icmp sgt i64 %153, 1
  br i1 %136, label %137, label %140
137:
  %138 = mul nsw i64 %147, %13
  %139 = add nsw i64 %138, %30
  call fastcc void @insertion_sort_0(ptr %12, i64 %139, i64 %153, i64 %2, i64 %3)
  br label %140
140:
  %141 = phi i64 [ %134, %125 ], [ %148, %135 ], [ %148, %137 ]
  %142 = icmp eq i64 %150, 256
  br i1 %142, label %143, label %146
143:
  %144 = phi i64 [ %20, %36 ], [ %20, %120 ], [ %141, %140 ], [ %20, %117 ]
  %145 = icmp eq i64 %144, 0
  br i1 %145, label %155, label %18
146:
  %147 = phi i64 [ 0, %123 ], [ %152, %140 ]
  %148 = phi i64 [ %20, %123 ], [ %141, %140 ]
  %149 = phi i64 [ 0, %123 ], [ %150, %140 ]
  %150 = add nuw nsw i64 %149, 1
  %151 = getelementptr i64, ptr %4, i64 %149
  %152 = load i64, ptr %151, align 8
  %153 = sub nsw i64 %152, %147
  %154 = icmp sgt i64 %153, 24
  br i1 %154, label %125, label %135
155:
  ret i64 0
}
define i64 @count_less(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = icmp sgt i64 %1, 0
  br i1 %5, label %6, label %39
6:
  %7 = shl nsw i64 %2, 3
  %8 = tail call i64 @llvm.smax.i64(i64 %2, i64 0)
  br label %9
9:
  %10 = phi i64 [ %1, %6 ], [ %36, %35 ]
  %11 = phi i64 [ 0, %6 ], [ %37, %35 ]
  %12 = add nuw nsw i64 %11, %10
  %13 = lshr i64 %12, 1
  %14 = mul nsw i64 %7, %13
  %15 = add nsw i64 %14, %0
  br label %16
16:
  %17 = phi i64 [ 0, %9 ], [ %20, %19 ]
  %18 = icmp eq i64 %17, %8
  br i1 %18, label %35, label %19
19:
  %20 = add nuw i64 %17, 1
  %21 = shl i64 %17, 3
  %22 = add i64 %15, %21
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %21, %3
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = icmp eq i64 %24, %27
  br i1 %28, label %16, label %29
29:
  %30 = icmp uge i64 %24, %27
  %31 = freeze i1 %30
  %32 = add nuw nsw i64 %13, 1
  %33 = select i1 %31, i64 %13, i64 %10
  %34 = select i1 %31, i64 %11, i64 %32
  br label %35
35:
  %36 = phi i64 [ %33, %29 ], [ %13, %16 ]
  %37 = phi i64 [ %34, %29 ], [ %11, %16 ]
  %38 = icmp slt i64 %37, %36
  br i1 %38, label %9, label %39
39:
  %40 = phi i64 [ 0, %4 ], [ %37, %35 ]
  ret i64 %40
}
define i64 @merge(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = shl nsw i64 %4, 3
  %8 = icmp eq i64 %4, 1
  %9 = icmp sgt i64 %1, 0
  %10 = icmp sgt i64 %3, 0
  %11 = select i1 %9, i1 %10, i1 false
  br i1 %8, label %20, label %12
12:
  br i1 %11, label %13, label %144
13:
  %14 = tail call i64 @llvm.smax.i64(i64 %4, i64 0)
  %15 = icmp slt i64 %4, 4
  %16 = and i64 %4, 2
  %17 = icmp eq i64 %16, 0
  %18 = and i64 %4, 1
  %19 = icmp eq i64 %18, 0
  br label %47
20:
  br i1 %11, label %21, label %144
21:
  %22 = phi i64 [ %43, %21 ], [ 0, %20 ]
  %23 = phi i64 [ %42, %21 ], [ 0, %20 ]
  %24 = phi i64 [ %39, %21 ], [ 0, %20 ]
  %25 = shl i64 %24, 3
  %26 = add i64 %25, %0
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = shl i64 %23, 3
  %30 = add i64 %29, %2
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = tail call i64 @llvm.umin.i64(i64 %28, i64 %32)
  %34 = shl i64 %22, 3
  %35 = add i64 %34, %5
  %36 = inttoptr i64 %35 to ptr
  store i64 %33, ptr %36, align 8
  %37 = icmp ule i64 %28, %32
  %38 = zext i1 %37 to i64
  %39 = add nuw nsw i64 %24, %38
  %40 = icmp ule i64 %32, %28
  %41 = zext i1 %40 to i64
  %42 = add nuw nsw i64 %23, %41
  %43 = add nuw nsw i64 %22, 1
  %44 = icmp slt i64 %39, %1
  %45 = icmp slt i64 %42, %3
  %46 = select i1 %44, i1 %45, i1 false
  br i1 %46, label %21, label %144
47:
  %48 = phi i64 [ 0, %13 ], [ %140, %137 ]
  %49 = phi i64 [ 0, %13 ], [ %138, %137 ]
  %50 = phi i64 [ 0, %13 ], [ %139, %137 ]
  %51 = mul nsw i64 %50, %7
  %52 = add nsw i64 %51, %0
  %53 = mul nsw i64 %49, %7
  %54 = add nsw i64 %53, %2
  br label %55
55:
  %56 = phi i64 [ 0, %47 ], [ %61, %60 ]
  %57 = icmp eq i64 %56, %14
  br i1 %57, label %103, label %60
58:
  %59 = icmp ult i64 %65, %68
  br i1 %59, label %70, label %103
60:
  %61 = add nuw i64 %56, 1
  %62 = shl i64 %56, 3
  %63 = add i64 %62, %52
  %64 = inttoptr i64 %63 to ptr
  %65 = load i64, ptr %64, align 8
  %66 = add i64 %62, %54
  %67 = inttoptr i64 %66 to ptr
  %68 = load i64, ptr %67, align 8
  %69 = icmp eq i64 %65, %68
  br i1 %69, label %55, label %58
70:
  %71 = mul nsw i64 %48, %7
  %72 = add nsw i64 %71, %5
  br i1 %15, label %84, label %73
73:
  %74 = phi i64 [ %82, %73 ], [ 4, %70 ]
  %75 = phi i64 [ %74, %73 ], [ 0, %70 ]
  %76 = shl nsw i64 %75, 3
  %77 = add nsw i64 %76, %52
  %78 = add nsw i64 %76, %72
  %79 = inttoptr i64 %77 to ptr
  %80 = load <4 x i64>, ptr %79, align 8
  %81 = inttoptr i64 %78 to ptr
  store <4 x i64> %80, ptr %81, align 8
  %82 = add nuw nsw i64 %74, 4
  %83 = icmp sgt i64 %82, %4
  br i1 %83, label %84, label %73
84:
  %85 = phi i64 [ 0, %70 ], [ %74, %73 ]
  br i1 %17, label %94, label %86
86:
  %87 = shl nsw i64 %85, 3
  %88 = add nsw i64 %87, %52
  %89 = add nsw i64 %87, %72
  %90 = inttoptr i64 %88 to ptr
  %91 = load <2 x i64>, ptr %90, align 8
  %92 = inttoptr i64 %89 to ptr
  store <2 x i64> %91, ptr %92, align 8
  %93 = or disjoint i64 %85, 2
  br label %94
94:
  %95 = phi i64 [ %93, %86 ], [ %85, %84 ]
  br i1 %19, label %228, label %96
96:
  %97 = shl i64 %95, 3
  %98 = add i64 %97, %52
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = add i64 %97, %72
  %102 = inttoptr i64 %101 to ptr
  store i64 %100, ptr %102, align 8
  br label %228
103:
  %104 = mul nsw i64 %48, %7
  %105 = add nsw i64 %104, %5
  br i1 %15, label %117, label %106
106:
  %107 = phi i64 [ %115, %106 ], [ 4, %103 ]
  %108 = phi i64 [ %107, %106 ], [ 0, %103 ]
  %109 = shl nsw i64 %108, 3
  %110 = add nsw i64 %109, %54
  %111 = add nsw i64 %109, %105
  %112 = inttoptr i64 %110 to ptr
  %113 = load <4 x i64>, ptr %112, align 8
  %114 = inttoptr i64 %111 to ptr
  store <4 x i64> %113, ptr %114, align 8
  %115 = add nuw nsw i64 %107, 4
  %116 = icmp sgt i64 %115, %4
  br i1 %116, label %117, label %106
117:
  %118 = phi i64 [ 0, %103 ], [ %107, %106 ]
  br i1 %17, label %127, label %119
119:
  %120 = shl nsw i64 %118, 3
  %121 = add nsw i64 %120, %54
  %122 = add nsw i64 %120, %105
  %123 = inttoptr i64 %121 to ptr
  %124 = load <2 x i64>, ptr %123, align 8
  %125 = inttoptr i64 %122 to ptr
  store <2 x i64> %124, ptr %125, align 8
  %126 = or disjoint i64 %118, 2
  br label %127
127:
  %128 = phi i64 [ %126, %119 ], [ %118, %117 ]
  br i1 %19, label %129, label %130
129:
  br label %230
130:
  %131 = shl i64 %128, 3
  %132 = add i64 %131, %54
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = add i64 %131, %105
  %136 = inttoptr i64 %135 to ptr
  store i64 %134, ptr %136, align 8
  br label %129
137:
  %138 = phi i64 [ %49, %228 ], [ %249, %246 ]
  %139 = phi i64 [ %229, %228 ], [ %248, %246 ]
  %140 = add nuw nsw i64 %48, 1
  %141 = icmp slt i64 %139, %1
  %142 = icmp slt i64 %138, %3
  %143 = select i1 %141, i1 %142, i1 false
  br i1 %143, label %47, label %144
144:
  %145 = phi i64 [ %39, %21 ], [ 0, %20 ], [ 0, %12 ], [ %139, %137 ]
  %146 = phi i64 [ %42, %21 ], [ 0, %20 ], [ 0, %12 ], [ %138, %137 ]
  %147 = phi i64 [ %43, %21 ], [ 0, %20 ], [ 0, %12 ], [ %140, %137 ]
  %148 = sub i64 %1, %145
  %149 = icmp slt i64 %148, 1
  br i1 %149, label %187, label %150
150:
  %151 = icmp slt i64 %4, 4
  %152 = and i64 %4, 2
  %153 = icmp eq i64 %152, 0
  %154 = and i64 %4, 1
  %155 = icmp eq i64 %154, 0
  %156 = add i64 %148, %147
  br label %250
157:
  %158 = phi i64 [ %166, %157 ], [ 4, %250 ]
  %159 = phi i64 [ %158, %157 ], [ 0, %250 ]
  %160 = shl nsw i64 %159, 3
  %161 = add nsw i64 %160, %255
  %162 = add nsw i64 %160, %257
  %163 = inttoptr i64 %161 to ptr
  %164 = load <4 x i64>, ptr %163, align 8
  %165 = inttoptr i64 %162 to ptr
  store <4 x i64> %164, ptr %165, align 8
  %166 = add nuw nsw i64 %158, 4
  %167 = icmp sgt i64 %166, %4
  br i1 %167, label %168, label %157
168:
  %169 = phi i64 [ 0, %250 ], [ %158, %157 ]
  br i1 %153, label %178, label %170
170:
  %171 = shl nsw i64 %169, 3
  %172 = add nsw i64 %171, %255
  %173 = add nsw i64 %171, %257
  %174 = inttoptr i64 %172 to ptr
  %175 = load <2 x i64>, ptr %174, align 8
  %176 = inttoptr i64 %173 to ptr
  store <2 x i64> %175, ptr %176, align 8
  %177 = or disjoint i64 %169, 2
  br label %178
178:
  %179 = phi i64 [ %177, %170 ], [ %169, %168 ]
  br i1 %155, label %258, label %180
180:
  %181 = shl i64 %179, 3
  %182 = add i64 %181, %255
  %183 = inttoptr i64 %182 to ptr
  %184 = load i64, ptr %183, align 8
  %185 = add i64 %181, %257
  %186 = inttoptr i64 %185 to ptr
  store i64 %184, ptr %186, align 8
  br label %258
187:
  %188 = phi i64 [ %147, %144 ], [ %156, %258 ]
  %189 = sub i64 %3, %146
  %190 = icmp slt i64 %189, 1
  br i1 %190, label %272, label %191
191:
  %192 = icmp slt i64 %4, 4
  %193 = and i64 %4, 2
  %194 = icmp eq i64 %193, 0
  %195 = and i64 %4, 1
  %196 = icmp eq i64 %195, 0
  %197 = add i64 %189, %188
  br label %261
198:
  %199 = phi i64 [ %207, %198 ], [ 4, %261 ]
  %200 = phi i64 [ %199, %198 ], [ 0, %261 ]
  %201 = shl nsw i64 %200, 3
  %202 = add nsw i64 %201, %266
  %203 = add nsw i64 %201, %268
  %204 = inttoptr i64 %202 to ptr
  %205 = load <4 x i64>, ptr %204, align 8
  %206 = inttoptr i64 %203 to ptr
  store <4 x i64> %205, ptr %206, align 8
  %207 = add nuw nsw i64 %199, 4
  %208 = icmp sgt i64 %207, %4
  br i1 %208, label %209, label %198
209:
  %210 = phi i64 [ 0, %261 ], [ %199, %198 ]
  br i1 %194, label %219, label %211
211:
  %212 = shl nsw i64 %210, 3
  %213 = add nsw i64 %212, %266
  %214 = add nsw i64 %212, %268
  %215 = inttoptr i64 %213 to ptr
  %216 = load <2 x i64>, ptr %215, align 8
  %217 = inttoptr i64 %214 to ptr
  store <2 x i64> %216, ptr %217, align 8
  %218 = or disjoint i64 %210, 2
  br label %219
219:
  %220 = phi i64 [ %218, %211 ], [ %210, %209 ]
  br i1 %196, label %269, label %221
221:
  %222 = shl i64 %220, 3
  %223 = add i64 %222, %266
  %224 = inttoptr i64 %223 to ptr
  %225 = load i64, ptr %224, align 8
  %226 = add i64 %222, %268
  %227 = inttoptr i64 %226 to ptr
  store i64 %225, ptr %227, align 8
  br label %269
228:
  %229 = add nsw i64 %50, 1
  br label %137
230:
  %231 = phi i64 [ %237, %236 ], [ 0, %129 ]
  %232 = icmp eq i64 %231, %14
  br i1 %232, label %246, label %236
233:
  %234 = icmp uge i64 %241, %244
  %235 = zext i1 %234 to i64
  br label %246
236:
  %237 = add nuw i64 %231, 1
  %238 = shl i64 %231, 3
  %239 = add i64 %238, %54
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = add i64 %238, %52
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  %245 = icmp eq i64 %241, %244
  br i1 %245, label %230, label %233
246:
  %247 = phi i64 [ %235, %233 ], [ 1, %230 ]
  %248 = add nsw i64 %247, %50
  %249 = add nsw i64 %49, 1
  br label %137
250:
  %251 = phi i64 [ %147, %150 ], [ %259, %258 ]
  %252 = phi i64 [ %145, %150 ], [ %253, %258 ]
  %253 = add i64 %252, 1
  %254 = mul nsw i64 %252, %7
  %255 = add nsw i64 %254, %0
  %256 = mul nsw i64 %251, %7
  %257 = add nsw i64 %256, %5
  br i1 %151, label %168, label %157
258:
  %259 = add i64 %251, 1
  %260 = icmp eq i64 %259, %156
  br i1 %260, label %187, label %250
261:
  %262 = phi i64 [ %188, %191 ], [ %270, %269 ]
  %263 = phi i64 [ %146, %191 ], [ %264, %269 ]
  %264 = add i64 %263, 1
  %265 = mul nsw i64 %263, %7
  %266 = add nsw i64 %265, %2
  %267 = mul nsw i64 %262, %7
  %268 = add nsw i64 %267, %5
  br i1 %192, label %209, label %198
269:
  %270 = add i64 %262, 1
  %271 = icmp eq i64 %270, %197
  br i1 %271, label %272, label %261
272:
  %273 = phi i64 [ %188, %187 ], [ %197, %269 ]
  ret i64 %273
}
declare i64 @llvm.ctlz.i64(i64, i1 immarg)
define i64 @pack(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = shl nsw i64 %2, 3
  %8 = icmp sgt i64 %1, 0
  %9 = icmp eq i64 %3, 0
  br i1 %9, label %166, label %13
10:
  %11 = phi i64 [ %4, %16 ], [ %4, %13 ], [ %88, %155 ]
  %12 = sub nsw i64 %11, %4
  br label %166
13:
  %14 = icmp sgt i64 %3, 0
  %15 = xor i1 %8, %14
  br i1 %15, label %10, label %16
16:
  %17 = srem i64 %1, %3
  %18 = sub nsw i64 0, %17
  %19 = select i1 %8, i64 %17, i64 %18
  %20 = icmp sgt i64 %19, 0
  %21 = sdiv i64 %1, %3
  %22 = zext i1 %20 to i64
  %23 = add i64 %21, %22
  %24 = icmp sgt i64 %23, 0
  br i1 %24, label %25, label %10
25:
  %26 = icmp slt i64 %2, 4
  %27 = and i64 %2, 2
  %28 = icmp eq i64 %27, 0
  %29 = and i64 %2, 1
  %30 = icmp eq i64 %29, 0
  %31 = shl nsw i64 %2, 4
  %32 = add nsw i64 %31, 24
  br label %33
33:
  %34 = phi i64 [ %4, %25 ], [ %88, %155 ]
  %35 = phi i64 [ %5, %25 ], [ %164, %155 ]
  %36 = phi i64 [ 0, %25 ], [ %39, %155 ]
  %37 = phi i64 [ %23, %25 ], [ %38, %155 ]
  %38 = add nsw i64 %37, -1
  %39 = add i64 %36, %3
  %40 = sub nsw i64 %1, %36
  %41 = tail call i64 @llvm.smin.i64(i64 %40, i64 %3)
  %42 = mul nsw i64 %36, %7
  %43 = add nsw i64 %42, %0
  %44 = mul nsw i64 %41, %2
  %45 = add nsw i64 %44, 1
  %46 = ashr i64 %45, 1
  %47 = add nsw i64 %46, %34
  %48 = icmp slt i64 %44, 1
  br i1 %48, label %87, label %78
49:
  %50 = sub nsw i64 %80, %2
  %51 = shl i64 %50, 3
  %52 = add i64 %51, %43
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = xor i64 %54, %85
  br label %56
56:
  %57 = phi i64 [ %55, %49 ], [ %85, %78 ]
  %58 = tail call i64 @llvm.ctlz.i64(i64 %57, i1 false)
  %59 = sub nuw nsw i64 71, %58
  %60 = lshr i64 %59, 3
  %61 = and i64 %80, 1
  %62 = icmp eq i64 %61, 0
  %63 = lshr i64 %80, 1
  %64 = add nsw i64 %63, %34
  br i1 %62, label %71, label %65
65:
  %66 = inttoptr i64 %64 to ptr
  %67 = load i8, ptr %66, align 1
  %68 = shl nuw nsw i64 %60, 4
  %69 = trunc nuw i64 %68 to i8
  %70 = or i8 %67, %69
  store i8 %70, ptr %66, align 1
  br label %74
71:
  %72 = trunc nuw nsw i64 %60 to i8
  %73 = inttoptr i64 %64 to ptr
  store i8 %72, ptr %73, align 1
  br label %74
74:
  %75 = inttoptr i64 %79 to ptr
  store i64 %57, ptr %75, align 1
  %76 = add nsw i64 %60, %79
  %77 = icmp eq i64 %44, %81
  br i1 %77, label %87, label %78
78:
  %79 = phi i64 [ %76, %74 ], [ %47, %33 ]
  %80 = phi i64 [ %81, %74 ], [ 0, %33 ]
  %81 = add nuw nsw i64 %80, 1
  %82 = shl i64 %80, 3
  %83 = add i64 %82, %43
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = icmp slt i64 %80, %2
  br i1 %86, label %56, label %49
87:
  %88 = phi i64 [ %47, %33 ], [ %76, %74 ]
  br i1 %26, label %100, label %89
89:
  %90 = phi i64 [ %98, %89 ], [ 4, %87 ]
  %91 = phi i64 [ %90, %89 ], [ 0, %87 ]
  %92 = shl nsw i64 %91, 3
  %93 = add nsw i64 %92, %43
  %94 = add nsw i64 %92, %35
  %95 = inttoptr i64 %93 to ptr
  %96 = load <4 x i64>, ptr %95, align 8
  %97 = inttoptr i64 %94 to ptr
  store <4 x i64> %96, ptr %97, align 8
  %98 = add nuw nsw i64 %90, 4
  %99 = icmp sgt i64 %98, %2
  br i1 %99, label %100, label %89
100:
  %101 = phi i64 [ 0, %87 ], [ %90, %89 ]
  br i1 %28, label %110, label %102
102:
  %103 = shl nsw i64 %101, 3
  %104 = add nsw i64 %103, %43
  %105 = add nsw i64 %103, %35
  %106 = inttoptr i64 %104 to ptr
  %107 = load <2 x i64>, ptr %106, align 8
  %108 = inttoptr i64 %105 to ptr
  store <2 x i64> %107, ptr %108, align 8
  %109 = or disjoint i64 %101, 2
  br label %110
110:
  %111 = phi i64 [ %109, %102 ], [ %101, %100 ]
  br i1 %30, label %119, label %112
112:
  %113 = shl i64 %111, 3
  %114 = add i64 %113, %43
  %115 = inttoptr i64 %114 to ptr
  %116 = load i64, ptr %115, align 8
  %117 = add i64 %113, %35
  %118 = inttoptr i64 %117 to ptr
  store i64 %116, ptr %118, align 8
  br label %119
119:
  %120 = add i64 %36, -1
  %121 = add i64 %120, %41
  %122 = mul nsw i64 %121, %7
  %123 = add nsw i64 %122, %0
  %124 = add nsw i64 %35, %7
  br i1 %26, label %136, label %125
125:
  %126 = phi i64 [ %134, %125 ], [ 4, %119 ]
  %127 = phi i64 [ %126, %125 ], [ 0, %119 ]
  %128 = shl nsw i64 %127, 3
  %129 = add nsw i64 %128, %123
  %130 = add nsw i64 %128, %124
  %131 = inttoptr i64 %129 to ptr
  %132 = load <4 x i64>, ptr %131, align 8
  %133 = inttoptr i64 %130 to ptr
  store <4 x i64> %132, ptr %133, align 8
  %134 = add nuw nsw i64 %126, 4
  %135 = icmp sgt i64 %134, %2
  br i1 %135, label %136, label %125
136:
  %137 = phi i64 [ 0, %119 ], [ %126, %125 ]
  br i1 %28, label %146, label %138
138:
  %139 = shl nsw i64 %137, 3
  %140 = add nsw i64 %139, %123
  %141 = add nsw i64 %139, %124
  %142 = inttoptr i64 %140 to ptr
  %143 = load <2 x i64>, ptr %142, align 8
  %144 = inttoptr i64 %141 to ptr
  store <2 x i64> %143, ptr %144, align 8
  %145 = or disjoint i64 %137, 2
  br label %146
146:
  %147 = phi i64 [ %145, %138 ], [ %137, %136 ]
  br i1 %30, label %155, label %148
148:
  %149 = shl i64 %147, 3
  %150 = add i64 %149, %123
  %151 = inttoptr i64 %150 to ptr
  %152 = load i64, ptr %151, align 8
  %153 = add i64 %149, %124
  %154 = inttoptr i64 %153 to ptr
  store i64 %152, ptr %154, align 8
  br label %155
155:
  %156 = add nsw i64 %35, %31
  %157 = sub nsw i64 %34, %4
  %158 = inttoptr i64 %156 to ptr
  store i64 %157, ptr %158, align 8
  %159 = sub nsw i64 %88, %34
  %160 = add i64 %156, 8
  %161 = inttoptr i64 %160 to ptr
  store i64 %159, ptr %161, align 8
  %162 = add i64 %156, 16
  %163 = inttoptr i64 %162 to ptr
  store i64 %41, ptr %163, align 8
  %164 = add nsw i64 %32, %35
  %165 = icmp sgt i64 %37, 1
  br i1 %165, label %33, label %10
166:
  %167 = phi i64 [ undef, %6 ], [ %12, %10 ]
  ret i64 %167
}
define internal fastcc void @unpack_block_1(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = mul i64 %3, %2
  %7 = add nsw i64 %6, 1
  %8 = ashr i64 %7, 1
  %9 = add nsw i64 %8, %1
  %10 = icmp eq i64 %3, 1
  br i1 %10, label %11, label %14
11:
  %12 = icmp slt i64 %2, 1
  br i1 %12, label %13, label %30
13:
  store ptr null, ptr %0, align 8
  ret void
14:
  %15 = icmp slt i64 %6, 1
  br i1 %15, label %13, label %57
16:
  %17 = sub nsw i64 %59, %3
  %18 = shl i64 %17, 3
  %19 = add i64 %18, %4
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = xor i64 %21, %76
  br label %23
23:
  %24 = phi i64 [ %22, %16 ], [ %76, %57 ]
  %25 = shl i64 %59, 3
  %26 = add i64 %25, %4
  %27 = inttoptr i64 %26 to ptr
  store i64 %24, ptr %27, align 8
  %28 = add nsw i64 %69, %58
  %29 = icmp eq i64 %6, %60
  br i1 %29, label %13, label %57
30:
  %31 = phi i64 [ %51, %30 ], [ 0, %11 ]
  %32 = phi i64 [ %55, %30 ], [ %9, %11 ]
  %33 = phi i64 [ %34, %30 ], [ 0, %11 ]
  %34 = add nuw nsw i64 %33, 1
  %35 = inttoptr i64 %32 to ptr
  %36 = load i64, ptr %35, align 1
  %37 = lshr i64 %33, 1
  %38 = add nsw i64 %37, %1
  %39 = inttoptr i64 %38 to ptr
  %40 = load i8, ptr %39, align 1
  %41 = zext i8 %40 to i64
  %42 = shl i64 %33, 2
  %43 = and i64 %42, 4
  %44 = lshr i64 %41, %43
  %45 = and i64 %44, 15
  %46 = shl nuw nsw i64 %45, 2
  %47 = shl nuw nsw i64 1, %46
  %48 = shl i64 %47, %46
  %49 = add nsw i64 %48, -1
  %50 = and i64 %49, %36
  %51 = xor i64 %50, %31
  %52 = shl i64 %33, 3
  %53 = add i64 %52, %4
  %54 = inttoptr i64 %53 to ptr
  store i64 %51, ptr %54, align 8
  %55 = add nsw i64 %45, %32
  %56 = icmp eq i64 %2, %34
  br i1 %56, label %13, label %30
57:
  %58 = phi i64 [ %28, %23 ], [ %9, %14 ]
  %59 = phi i64 [ %60, %23 ], [ 0, %14 ]
  %60 = add nuw nsw i64 %59, 1
  %61 = lshr i64 %59, 1
  %62 = add nsw i64 %61, %1
  %63 = inttoptr i64 %62 to ptr
  %64 = load i8, ptr %63, align 1
  %65 = zext i8 %64 to i64
  %66 = shl i64 %59, 2
  %67 = and i64 %66, 4
  %68 = lshr i64 %65, %67
  %69 = and i64 %68, 15
  %70 = shl nuw nsw i64 %69, 2
  %71 = inttoptr i64 %58 to ptr
  %72 = load i64, ptr %71, align 1
  %73 = shl nuw nsw i64 1, %70
  %74 = shl i64 %73, %70
  %75 = add nsw i64 %74, -1
  %76 = and i64 %75, %72
  %77 = icmp slt i64 %59, %3
  br i1 %77, label %23, label %16
}
define i64 @unpack(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = alloca ptr, align 8
  %8 = shl nsw i64 %4, 3
  %9 = icmp slt i64 %3, 1
  br i1 %9, label %31, label %10
10:
  %11 = shl nsw i64 %4, 4
  %12 = sub i64 %0, %1
  %13 = add nsw i64 %11, 24
  br label %14
14:
  %15 = phi i64 [ %2, %10 ], [ %29, %14 ]
  %16 = phi i64 [ 0, %10 ], [ %28, %14 ]
  %17 = phi i64 [ %3, %10 ], [ %18, %14 ]
  %18 = add nsw i64 %17, -1
  %19 = add nsw i64 %15, %11
  %20 = add i64 %19, 16
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = inttoptr i64 %19 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %12, %24
  %26 = mul nsw i64 %8, %16
  %27 = add nsw i64 %26, %5
  call fastcc void @unpack_block_1(ptr %7, i64 %25, i64 %22, i64 %4, i64 %27)
  %28 = add nsw i64 %22, %16
  %29 = add nsw i64 %13, %15
  %30 = icmp samesign ugt i64 %17, 1
  br i1 %30, label %14, label %31
31:
  %32 = phi i64 [ 0, %6 ], [ %28, %14 ]
  ret i64 %32
}
define i64 @checksums(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = icmp slt i64 %3, 1
  br i1 %7, label %75, label %8
8:
  %9 = shl nsw i64 %4, 4
  %10 = add nsw i64 %9, 24
  %11 = add i64 %9, %2
  %12 = sub i64 %0, %1
  %13 = icmp eq i64 %5, 0
  br label %17
14:
  store i64 %71, ptr %24, align 8
  br label %15
15:
  %16 = icmp eq i64 %20, %3
  br i1 %16, label %75, label %17
17:
  %18 = phi i64 [ 0, %8 ], [ %74, %15 ]
  %19 = phi i64 [ 0, %8 ], [ %20, %15 ]
  %20 = add nuw nsw i64 %19, 1
  %21 = mul nsw i64 %19, %10
  %22 = add i64 %11, %21
  %23 = add i64 %22, 8
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = and i64 %25, 4294967295
  %27 = inttoptr i64 %22 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = add i64 %28, %12
  %30 = lshr i64 %26, 3
  %31 = icmp eq i64 %30, 0
  br i1 %31, label %45, label %32
32:
  %33 = phi i64 [ %43, %32 ], [ %26, %17 ]
  %34 = phi i64 [ %35, %32 ], [ 0, %17 ]
  %35 = add nuw nsw i64 %34, 1
  %36 = shl nsw i64 %34, 3
  %37 = add nsw i64 %36, %29
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 1
  %40 = xor i64 %39, %33
  %41 = mul i64 %40, -7046029254386353131
  %42 = lshr i64 %41, 32
  %43 = xor i64 %42, %41
  %44 = icmp eq i64 %35, %30
  br i1 %44, label %45, label %32
45:
  %46 = phi i64 [ %26, %17 ], [ %43, %32 ]
  %47 = and i64 %25, 7
  %48 = icmp eq i64 %47, 0
  br i1 %48, label %66, label %49
49:
  %50 = and i64 %25, 4294967288
  br label %51
51:
  %52 = phi i64 [ %64, %51 ], [ %46, %49 ]
  %53 = phi i64 [ %55, %51 ], [ %47, %49 ]
  %54 = phi i64 [ %56, %51 ], [ %50, %49 ]
  %55 = add nsw i64 %53, -1
  %56 = add nuw nsw i64 %54, 1
  %57 = add nsw i64 %54, %29
  %58 = inttoptr i64 %57 to ptr
  %59 = load i8, ptr %58, align 1
  %60 = zext i8 %59 to i64
  %61 = xor i64 %52, %60
  %62 = mul i64 %61, -7046029254386353131
  %63 = lshr i64 %62, 32
  %64 = xor i64 %63, %62
  %65 = icmp samesign ugt i64 %53, 1
  br i1 %65, label %51, label %66
66:
  %67 = phi i64 [ %46, %45 ], [ %64, %51 ]
  %68 = xor i64 %67, 1
  %69 = mul i64 %68, -7046029254386353131
  %70 = and i64 %69, -4294967296
  %71 = or disjoint i64 %70, %26
  %72 = icmp ne i64 %25, %71
  %73 = zext i1 %72 to i64
  %74 = add nuw nsw i64 %18, %73
  br i1 %13, label %15, label %14
75:
  %76 = phi i64 [ 0, %6 ], [ %74, %15 ]
  ret i64 %76
}
define i64 @candidate_blocks(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = shl nsw i64 %2, 3
  %8 = icmp slt i64 %1, 1
  br i1 %8, label %115, label %9
9:
  %10 = shl nsw i64 %2, 4
  %11 = add nsw i64 %10, 24
  %12 = tail call i64 @llvm.smax.i64(i64 %2, i64 0)
  %13 = add nsw i64 %4, -1
  %14 = mul nsw i64 %13, %7
  %15 = add nsw i64 %14, %3
  %16 = icmp sgt i64 %4, 0
  br label %108
17:
  %18 = phi i64 [ 0, %108 ], [ %24, %23 ]
  %19 = icmp eq i64 %18, %12
  br i1 %19, label %22, label %23
20:
  %21 = icmp ult i64 %28, %31
  br i1 %21, label %105, label %22
22:
  br label %33
23:
  %24 = add nuw i64 %18, 1
  %25 = shl i64 %18, 3
  %26 = add i64 %25, %114
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = add i64 %25, %3
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = icmp eq i64 %28, %31
  br i1 %32, label %17, label %20
33:
  %34 = phi i64 [ %39, %38 ], [ 0, %22 ]
  %35 = icmp eq i64 %34, %12
  br i1 %35, label %48, label %38
36:
  %37 = icmp ult i64 %43, %46
  br i1 %37, label %105, label %48
38:
  %39 = add nuw i64 %34, 1
  %40 = shl i64 %34, 3
  %41 = add i64 %15, %40
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = add i64 %40, %113
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = icmp eq i64 %43, %46
  br i1 %47, label %33, label %36
48:
  br i1 %16, label %49, label %79
49:
  %50 = phi i64 [ %76, %75 ], [ %4, %48 ]
  %51 = phi i64 [ %77, %75 ], [ 0, %48 ]
  %52 = add nuw nsw i64 %51, %50
  %53 = lshr i64 %52, 1
  %54 = mul nsw i64 %53, %7
  %55 = add nsw i64 %54, %3
  br label %56
56:
  %57 = phi i64 [ 0, %49 ], [ %60, %59 ]
  %58 = icmp eq i64 %57, %12
  br i1 %58, label %75, label %59
59:
  %60 = add nuw i64 %57, 1
  %61 = shl i64 %57, 3
  %62 = add i64 %55, %61
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = add i64 %61, %113
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = icmp eq i64 %64, %67
  br i1 %68, label %56, label %69
69:
  %70 = icmp uge i64 %64, %67
  %71 = freeze i1 %70
  %72 = add nuw nsw i64 %53, 1
  %73 = select i1 %71, i64 %53, i64 %50
  %74 = select i1 %71, i64 %51, i64 %72
  br label %75
75:
  %76 = phi i64 [ %73, %69 ], [ %53, %56 ]
  %77 = phi i64 [ %74, %69 ], [ %51, %56 ]
  %78 = icmp slt i64 %77, %76
  br i1 %78, label %49, label %79
79:
  %80 = phi i64 [ 0, %48 ], [ %77, %75 ]
  %81 = icmp slt i64 %80, %4
  br i1 %81, label %82, label %105
82:
  %83 = mul nsw i64 %80, %7
  %84 = add nsw i64 %83, %3
  br label %85
85:
  %86 = phi i64 [ 0, %82 ], [ %91, %90 ]
  %87 = icmp eq i64 %86, %12
  br i1 %87, label %100, label %90
88:
  %89 = icmp ult i64 %95, %98
  br i1 %89, label %105, label %100
90:
  %91 = add nuw i64 %86, 1
  %92 = shl i64 %86, 3
  %93 = add i64 %92, %114
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = add i64 %84, %92
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = icmp eq i64 %95, %98
  br i1 %99, label %85, label %88
100:
  %101 = shl i64 %109, 3
  %102 = add i64 %101, %5
  %103 = inttoptr i64 %102 to ptr
  store i64 %110, ptr %103, align 8
  %104 = add nsw i64 %109, 1
  br label %105
105:
  %106 = phi i64 [ %109, %20 ], [ %109, %79 ], [ %104, %100 ], [ %109, %36 ], [ %109, %88 ]
  %107 = icmp eq i64 %111, %1
  br i1 %107, label %115, label %108
108:
  %109 = phi i64 [ 0, %9 ], [ %106, %105 ]
  %110 = phi i64 [ 0, %9 ], [ %111, %105 ]
  %111 = add nuw nsw i64 %110, 1
  %112 = mul nsw i64 %110, %11
  %113 = add nsw i64 %112, %0
  %114 = add nsw i64 %113, %7
  br label %17
115:
  %116 = phi i64 [ 0, %6 ], [ %106, %105 ]
  ret i64 %116
}
define noundef i64 @mark_known(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6, ptr %7, i64 %8, i64 %9) nounwind {
  %11 = alloca ptr, align 8
  %12 = shl nsw i64 %4, 3
  %13 = icmp slt i64 %3, 1
  br i1 %13, label %343, label %14
14:
  %15 = shl nsw i64 %4, 4
  %16 = sub i64 %0, %1
  %17 = icmp sgt i64 %6, 0
  %18 = tail call i64 @llvm.smax.i64(i64 %4, i64 0)
  %19 = icmp eq i64 %4, 1
  %20 = icmp sgt i64 %4, 3
  %21 = and i64 %4, 2
  %22 = icmp eq i64 %21, 0
  %23 = and i64 %4, 1
  %24 = icmp eq i64 %23, 0
  %25 = tail call i64 @llvm.usub.sat.i64(i64 %4, i64 12)
  %26 = icmp sgt i64 %25, 0
  %27 = shl nsw i64 %25, 3
  %28 = sub nsw i64 %4, %25
  %29 = add nsw i64 %28, -4
  %30 = shl i64 %29, 2
  %31 = and i64 %30, -8
  %32 = shl i64 %29, 3
  %33 = add nsw i64 %15, 24
  br label %34
34:
  %35 = phi i64 [ %2, %14 ], [ %341, %340 ]
  %36 = phi i64 [ %3, %14 ], [ %37, %340 ]
  %37 = add nsw i64 %36, -1
  %38 = add nsw i64 %35, %15
  %39 = add i64 %38, 16
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = inttoptr i64 %38 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = add i64 %16, %43
  call fastcc void @unpack_block_1(ptr %11, i64 %44, i64 %41, i64 %4, i64 %9)
  br i1 %17, label %45, label %107
45:
  %46 = phi i64 [ %72, %71 ], [ %6, %34 ]
  %47 = phi i64 [ %73, %71 ], [ 0, %34 ]
  %48 = add nuw nsw i64 %47, %46
  %49 = lshr i64 %48, 1
  %50 = mul nsw i64 %49, %12
  %51 = add nsw i64 %50, %5
  br label %52
52:
  %53 = phi i64 [ 0, %45 ], [ %56, %55 ]
  %54 = icmp eq i64 %53, %18
  br i1 %54, label %71, label %55
55:
  %56 = add nuw i64 %53, 1
  %57 = shl i64 %53, 3
  %58 = add i64 %51, %57
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = add i64 %57, %35
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = icmp eq i64 %60, %63
  br i1 %64, label %52, label %65
65:
  %66 = icmp uge i64 %60, %63
  %67 = freeze i1 %66
  %68 = add nuw nsw i64 %49, 1
  %69 = select i1 %67, i64 %49, i64 %46
  %70 = select i1 %67, i64 %47, i64 %68
  br label %71
71:
  %72 = phi i64 [ %69, %65 ], [ %49, %52 ]
  %73 = phi i64 [ %70, %65 ], [ %47, %52 ]
  %74 = icmp slt i64 %73, %72
  br i1 %74, label %45, label %75
75:
  %76 = add nsw i64 %35, %12
  br label %77
77:
  %78 = phi i64 [ %6, %75 ], [ %104, %103 ]
  %79 = phi i64 [ 0, %75 ], [ %105, %103 ]
  %80 = add nuw nsw i64 %79, %78
  %81 = lshr i64 %80, 1
  %82 = mul nsw i64 %81, %12
  %83 = add nsw i64 %82, %5
  br label %84
84:
  %85 = phi i64 [ 0, %77 ], [ %88, %87 ]
  %86 = icmp eq i64 %85, %18
  br i1 %86, label %103, label %87
87:
  %88 = add nuw i64 %85, 1
  %89 = shl i64 %85, 3
  %90 = add i64 %83, %89
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = add i64 %76, %89
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = icmp eq i64 %92, %95
  br i1 %96, label %84, label %97
97:
  %98 = icmp uge i64 %92, %95
  %99 = freeze i1 %98
  %100 = add nuw nsw i64 %81, 1
  %101 = select i1 %99, i64 %81, i64 %78
  %102 = select i1 %99, i64 %79, i64 %100
  br label %103
103:
  %104 = phi i64 [ %101, %97 ], [ %81, %84 ]
  %105 = phi i64 [ %102, %97 ], [ %79, %84 ]
  %106 = icmp slt i64 %105, %104
  br i1 %106, label %77, label %107
107:
  %108 = phi i64 [ 0, %34 ], [ %73, %103 ]
  %109 = phi i64 [ 0, %34 ], [ %105, %103 ]
  %110 = icmp slt i64 %109, %6
  %111 = add nuw nsw i64 %109, 1
  %112 = select i1 %110, i64 %111, i64 %6
  %113 = sub nsw i64 %112, %108
  %114 = shl nsw i64 %41, 4
  %115 = icmp sgt i64 %113, %114
  br i1 %115, label %116, label %208
116:
  %117 = icmp slt i64 %41, 1
  br i1 %117, label %340, label %297
118:
  %119 = mul nsw i64 %335, %12
  %120 = add nsw i64 %119, %5
  br i1 %20, label %121, label %184
121:
  br i1 %26, label %122, label %155
122:
  %123 = phi i64 [ %153, %122 ], [ 0, %121 ]
  %124 = phi i64 [ %152, %122 ], [ 0, %121 ]
  %125 = shl nsw i64 %123, 3
  %126 = add nsw i64 %125, %120
  %127 = add nsw i64 %125, %302
  %128 = inttoptr i64 %126 to ptr
  %129 = load <4 x i64>, ptr %128, align 8
  %130 = add i64 %126, 32
  %131 = inttoptr i64 %130 to ptr
  %132 = load <4 x i64>, ptr %131, align 8
  %133 = add i64 %126, 64
  %134 = inttoptr i64 %133 to ptr
  %135 = load <4 x i64>, ptr %134, align 8
  %136 = inttoptr i64 %127 to ptr
  %137 = load <4 x i64>, ptr %136, align 8
  %138 = add i64 %127, 32
  %139 = inttoptr i64 %138 to ptr
  %140 = load <4 x i64>, ptr %139, align 8
  %141 = add i64 %127, 64
  %142 = inttoptr i64 %141 to ptr
  %143 = load <4 x i64>, ptr %142, align 8
  %144 = icmp ne <4 x i64> %129, %137
  %145 = icmp ne <4 x i64> %132, %140
  %146 = or <4 x i1> %144, %145
  %147 = icmp ne <4 x i64> %135, %143
  %148 = or <4 x i1> %146, %147
  %149 = bitcast <4 x i1> %148 to i4
  %150 = icmp ne i4 %149, 0
  %151 = zext i1 %150 to i64
  %152 = or i64 %124, %151
  %153 = add nuw nsw i64 %123, 12
  %154 = icmp slt i64 %153, %25
  br i1 %154, label %122, label %155
155:
  %156 = phi i64 [ 0, %121 ], [ %152, %122 ]
  %157 = add nsw i64 %120, %27
  %158 = add nsw i64 %302, %27
  %159 = inttoptr i64 %157 to ptr
  %160 = load <4 x i64>, ptr %159, align 8
  %161 = add i64 %157, %31
  %162 = inttoptr i64 %161 to ptr
  %163 = load <4 x i64>, ptr %162, align 8
  %164 = add i64 %157, %32
  %165 = inttoptr i64 %164 to ptr
  %166 = load <4 x i64>, ptr %165, align 8
  %167 = inttoptr i64 %158 to ptr
  %168 = load <4 x i64>, ptr %167, align 8
  %169 = add i64 %158, %31
  %170 = inttoptr i64 %169 to ptr
  %171 = load <4 x i64>, ptr %170, align 8
  %172 = add i64 %158, %32
  %173 = inttoptr i64 %172 to ptr
  %174 = load <4 x i64>, ptr %173, align 8
  %175 = icmp ne <4 x i64> %160, %168
  %176 = icmp ne <4 x i64> %163, %171
  %177 = or <4 x i1> %175, %176
  %178 = icmp ne <4 x i64> %166, %174
  %179 = or <4 x i1> %177, %178
  %180 = bitcast <4 x i1> %179 to i4
  %181 = icmp ne i4 %180, 0
  %182 = zext i1 %181 to i64
  %183 = or i64 %156, %182
  br label %337
184:
  br i1 %22, label %193, label %185
185:
  %186 = inttoptr i64 %120 to ptr
  %187 = load <2 x i64>, ptr %186, align 8
  %188 = inttoptr i64 %302 to ptr
  %189 = load <2 x i64>, ptr %188, align 8
  %190 = icmp ne <2 x i64> %187, %189
  %191 = bitcast <2 x i1> %190 to i2
  %192 = zext i2 %191 to i64
  br label %193
193:
  %194 = phi i64 [ %192, %185 ], [ 0, %184 ]
  %195 = phi i64 [ 16, %185 ], [ 0, %184 ]
  br i1 %24, label %337, label %196
196:
  %197 = add i64 %195, %120
  %198 = inttoptr i64 %197 to ptr
  %199 = load i64, ptr %198, align 8
  %200 = add i64 %195, %302
  %201 = inttoptr i64 %200 to ptr
  %202 = load i64, ptr %201, align 8
  %203 = icmp ne i64 %199, %202
  %204 = zext i1 %203 to i64
  %205 = or i64 %194, %204
  br label %337
206:
  %207 = getelementptr i8, ptr %7, i64 %335
  store i8 1, ptr %207, align 1
  br label %295
208:
  %209 = icmp slt i64 %108, %112
  br i1 %19, label %211, label %210
210:
  br i1 %209, label %240, label %340
211:
  br i1 %209, label %212, label %340
212:
  %213 = phi i64 [ %238, %216 ], [ 0, %211 ]
  %214 = phi i64 [ %235, %216 ], [ %108, %211 ]
  %215 = icmp slt i64 %213, %41
  br i1 %215, label %216, label %340
216:
  %217 = shl i64 %214, 3
  %218 = add i64 %217, %5
  %219 = inttoptr i64 %218 to ptr
  %220 = load i64, ptr %219, align 8
  %221 = shl i64 %213, 3
  %222 = add i64 %221, %9
  %223 = inttoptr i64 %222 to ptr
  %224 = load i64, ptr %223, align 8
  %225 = icmp slt i64 %214, 0
  %226 = select i1 %225, i64 %8, i64 0
  %227 = getelementptr i8, ptr %7, i64 %214
  %228 = getelementptr i8, ptr %227, i64 %226
  %229 = load i8, ptr %228, align 1
  %230 = icmp eq i64 %220, %224
  %231 = zext i1 %230 to i8
  %232 = or i8 %229, %231
  store i8 %232, ptr %228, align 1
  %233 = icmp ule i64 %220, %224
  %234 = zext i1 %233 to i64
  %235 = add nsw i64 %214, %234
  %236 = icmp ule i64 %224, %220
  %237 = zext i1 %236 to i64
  %238 = add nuw nsw i64 %213, %237
  %239 = icmp slt i64 %235, %112
  br i1 %239, label %212, label %340
240:
  %241 = phi i64 [ %292, %291 ], [ 0, %210 ]
  %242 = phi i64 [ %293, %291 ], [ %108, %210 ]
  %243 = icmp slt i64 %241, %41
  br i1 %243, label %244, label %340
244:
  %245 = mul nsw i64 %242, %12
  %246 = add nsw i64 %245, %5
  %247 = mul nsw i64 %241, %12
  %248 = add nsw i64 %247, %9
  br label %249
249:
  %250 = phi i64 [ 0, %244 ], [ %256, %255 ]
  %251 = icmp eq i64 %250, %18
  br i1 %251, label %254, label %255
252:
  %253 = icmp ult i64 %260, %263
  br i1 %253, label %265, label %254
254:
  br label %267
255:
  %256 = add nuw i64 %250, 1
  %257 = shl i64 %250, 3
  %258 = add i64 %257, %246
  %259 = inttoptr i64 %258 to ptr
  %260 = load i64, ptr %259, align 8
  %261 = add i64 %257, %248
  %262 = inttoptr i64 %261 to ptr
  %263 = load i64, ptr %262, align 8
  %264 = icmp eq i64 %260, %263
  br i1 %264, label %249, label %252
265:
  %266 = add nsw i64 %242, 1
  br label %291
267:
  %268 = phi i64 [ %273, %272 ], [ 0, %254 ]
  %269 = icmp eq i64 %268, %18
  br i1 %269, label %284, label %272
270:
  %271 = icmp ult i64 %277, %280
  br i1 %271, label %282, label %284
272:
  %273 = add nuw i64 %268, 1
  %274 = shl i64 %268, 3
  %275 = add i64 %274, %248
  %276 = inttoptr i64 %275 to ptr
  %277 = load i64, ptr %276, align 8
  %278 = add i64 %274, %246
  %279 = inttoptr i64 %278 to ptr
  %280 = load i64, ptr %279, align 8
  %281 = icmp eq i64 %277, %280
  br i1 %281, label %267, label %270
282:
  %283 = add nsw i64 %241, 1
  br label %291
284:
  %285 = icmp slt i64 %242, 0
  %286 = select i1 %285, i64 %8, i64 0
  %287 = getelementptr i8, ptr %7, i64 %242
  %288 = getelementptr i8, ptr %287, i64 %286
  store i8 1, ptr %288, align 1
  %289 = add nsw i64 %242, 1
  %290 = add nsw i64 %241, 1
  br label %291
291:
  %292 = phi i64 [ %241, %265 ], [ %283, %282 ], [ %290, %284 ]
  %293 = phi i64 [ %266, %265 ], [ %242, %282 ], [ %289, %284 ]
  %294 = icmp slt i64 %293, %112
  br i1 %294, label %240, label %340
295:
  %296 = icmp eq i64 %300, %41
  br i1 %296, label %340, label %297
297:
  %298 = phi i64 [ %335, %295 ], [ %108, %116 ]
  %299 = phi i64 [ %300, %295 ], [ 0, %116 ]
  %300 = add nuw nsw i64 %299, 1
  %301 = mul nsw i64 %299, %12
  %302 = add nsw i64 %301, %9
  %303 = icmp slt i64 %298, %112
  br i1 %303, label %304, label %334
304:
  %305 = phi i64 [ %331, %330 ], [ %112, %297 ]
  %306 = phi i64 [ %332, %330 ], [ %298, %297 ]
  %307 = add nuw nsw i64 %306, %305
  %308 = lshr i64 %307, 1
  %309 = mul nsw i64 %308, %12
  %310 = add nsw i64 %309, %5
  br label %311
311:
  %312 = phi i64 [ 0, %304 ], [ %315, %314 ]
  %313 = icmp eq i64 %312, %18
  br i1 %313, label %330, label %314
314:
  %315 = add nuw i64 %312, 1
  %316 = shl i64 %312, 3
  %317 = add i64 %310, %316
  %318 = inttoptr i64 %317 to ptr
  %319 = load i64, ptr %318, align 8
  %320 = add i64 %316, %302
  %321 = inttoptr i64 %320 to ptr
  %322 = load i64, ptr %321, align 8
  %323 = icmp eq i64 %319, %322
  br i1 %323, label %311, label %324
324:
  %325 = icmp uge i64 %319, %322
  %326 = freeze i1 %325
  %327 = add nuw nsw i64 %308, 1
  %328 = select i1 %326, i64 %308, i64 %305
  %329 = select i1 %326, i64 %306, i64 %327
  br label %330
330:
  %331 = phi i64 [ %328, %324 ], [ %308, %311 ]
  %332 = phi i64 [ %329, %324 ], [ %306, %311 ]
  %333 = icmp slt i64 %332, %331
  br i1 %333, label %304, label %334
334:
  %335 = phi i64 [ %298, %297 ], [ %332, %330 ]
  %336 = icmp slt i64 %335, %112
  br i1 %336, label %118, label %295
337:
  %338 = phi i64 [ %183, %155 ], [ %205, %196 ], [ %194, %193 ]
  %339 = icmp eq i64 %338, 0
  br i1 %339, label %206, label %295
340:
  %341 = add nsw i64 %33, %35
  %342 = icmp sgt i64 %36, 1
  br i1 %342, label %34, label %343
343:
  ret i64 0
}
define i64 @drop(i64 %0, i64 %1, i64 %2, ptr readonly %3, i64 %4) nounwind {
  %6 = shl nsw i64 %2, 3
  %7 = icmp slt i64 %1, 1
  br i1 %7, label %59, label %8
8:
  %9 = icmp slt i64 %2, 4
  %10 = and i64 %2, 2
  %11 = icmp eq i64 %10, 0
  %12 = and i64 %2, 1
  %13 = icmp eq i64 %12, 0
  br label %44
14:
  %15 = phi i64 [ %23, %14 ], [ 4, %44 ]
  %16 = phi i64 [ %15, %14 ], [ 0, %44 ]
  %17 = shl nsw i64 %16, 3
  %18 = add nsw i64 %17, %49
  %19 = add nsw i64 %17, %51
  %20 = inttoptr i64 %18 to ptr
  %21 = load <4 x i64>, ptr %20, align 8
  %22 = inttoptr i64 %19 to ptr
  store <4 x i64> %21, ptr %22, align 8
  %23 = add nuw nsw i64 %15, 4
  %24 = icmp sgt i64 %23, %2
  br i1 %24, label %25, label %14
25:
  %26 = phi i64 [ 0, %44 ], [ %15, %14 ]
  br i1 %11, label %35, label %27
27:
  %28 = shl nsw i64 %26, 3
  %29 = add nsw i64 %28, %49
  %30 = add nsw i64 %28, %51
  %31 = inttoptr i64 %29 to ptr
  %32 = load <2 x i64>, ptr %31, align 8
  %33 = inttoptr i64 %30 to ptr
  store <2 x i64> %32, ptr %33, align 8
  %34 = or disjoint i64 %26, 2
  br label %35
35:
  %36 = phi i64 [ %34, %27 ], [ %26, %25 ]
  br i1 %13, label %52, label %37
37:
  %38 = shl i64 %36, 3
  %39 = add i64 %38, %49
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = add i64 %38, %51
  %43 = inttoptr i64 %42 to ptr
  store i64 %41, ptr %43, align 8
  br label %52
44:
  %45 = phi i64 [ 0, %8 ], [ %57, %52 ]
  %46 = phi i64 [ 0, %8 ], [ %47, %52 ]
  %47 = add nuw nsw i64 %46, 1
  %48 = mul nsw i64 %46, %6
  %49 = add nsw i64 %48, %0
  %50 = mul nsw i64 %45, %6
  %51 = add nsw i64 %50, %0
  br i1 %9, label %25, label %14
52:
  %53 = getelementptr i8, ptr %3, i64 %46
  %54 = load i8, ptr %53, align 1
  %55 = zext i8 %54 to i64
  %56 = add i64 %45, 1
  %57 = sub i64 %56, %55
  %58 = icmp eq i64 %47, %1
  br i1 %58, label %59, label %44
59:
  %60 = phi i64 [ 0, %5 ], [ %57, %52 ]
  ret i64 %60
}
declare i64 @llvm.smax.i64(i64, i64)
declare void @llvm.memset.p0.i64(ptr writeonly, i8, i64, i1 immarg)
declare i64 @llvm.umin.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
